name: events-lost
about: Watches stay open but deliver no events. The resync picks up the changes.
steps:
  - create: { size: 2, claims: true }
  - settle
  - apiFaults: { rules: [{ watchEvents: dropped, allNamespaces: true }] }
  - losePod: { which: newest }
  - scale: { size: 3 }
  - settle: { withinMs: 180000 }
  - apiFaults: { rules: [] }
  - scale: { size: 2 }
  - settle: { withinMs: 180000 }
