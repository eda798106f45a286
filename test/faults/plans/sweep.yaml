name: sweep
about: A worker that dies right before or after any of its writes, or wakes up late in front of it, changes nothing about how it ends.
steps:
  - create: { size: 1, claims: true }
  - settle
  - scale: { size: 3 }
  - settle
  - lead
  - upgrade
  - settle
  - lead
  - losePod: { which: newest }
  - settle
  - losePod: { which: newest, claim: true }
  - settle
  - lead
  - scale: { size: 1 }
  - settle
  - delete: { held: true }
  - settle
sweep:
  each: [kill-before, kill-after, stop-before]
  writes: 22
