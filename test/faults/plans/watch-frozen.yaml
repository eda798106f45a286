name: watch-frozen
about: Watches stall without closing. The watcher drops them and relists to find the missed changes.
steps:
  - create: { size: 2, claims: true }
  - settle
  - apiFaults: { rules: [{ verb: watch, allNamespaces: true, freezeWatch: true }] }
  - losePod: { which: newest }
  - scale: { size: 3 }
  - settle
  - apiFaults: { rules: [] }
  - scale: { size: 1 }
  - settle
holds:
  - calm: { requestsPerSecond: 150 }
