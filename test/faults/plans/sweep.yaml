name: sweep
about: A worker crashes just before or after any write, or freezes before it and resumes late. The final state is the same.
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
  writes: 26
