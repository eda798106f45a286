name: sweep-quick
about: A few cases of the sweep, one per fault type.
quick: true
steps:
  - create: { size: 1 }
  - settle
  - scale: { size: 2 }
  - settle
  - delete: { held: true }
  - settle
sweep:
  each: [kill-after, stop-before]
  writes: 12
  only: [2]
