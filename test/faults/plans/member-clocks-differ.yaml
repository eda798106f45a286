name: member-clocks-differ
about: The leader's clock is an hour ahead and a follower's an hour behind. Both are left alone, and the cluster keeps working.
steps:
  - create: { size: 3, claims: true }
  - settle
  - setClock: { which: leader, skewMs: 3600000 }
  - setClock: { which: follower, skewMs: -3600000 }
  - rest: { ms: 15000 }
  - settle
  - untouched
  - scale: { size: 5 }
  - settle
  - scale: { size: 3 }
  - settle
  - losePod: { which: leader, claim: true }
  - settle
holds:
  - served: { longestPauseMs: 10000 }
  - calm: { requestsPerSecond: 150 }
