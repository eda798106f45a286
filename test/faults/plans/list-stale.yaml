name: list-stale
about: Lists are stale while members are lost and added. Stale data causes no wrong action.
steps:
  - create: { size: 3 }
  - settle
  - losePod: { which: follower }
  - apiFaults: { rules: [{ verb: list, staleList: true, times: 40 }] }
  - scale: { size: 4 }
  - settle
  - apiFaults: { rules: [{ verb: list, resource: pods, staleList: true, times: 15 }] }
  - losePod: { which: newest }
  - settle
  - scale: { size: 3 }
  - settle
holds:
  - served: { longestPauseMs: 10000 }
