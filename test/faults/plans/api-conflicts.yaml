name: api-conflicts
about: Every write with a precondition fails with 409 Conflict for a while.
steps:
  - create: { size: 1 }
  - settle: { withinMs: 150000 }
  - apiFaults:
      rules:
        - { verb: patch, resource: etcdclusters, status: 409, times: 3 }
        - { verb: patch, resource: etcdclusters/status, status: 409, times: 15 }
        - { verb: patch, resource: poddisruptionbudgets, status: 409, times: 3 }
  - scale: { size: 3 }
  - settle: { withinMs: 150000 }
  - losePod: { which: any }
  - settle: { withinMs: 150000 }
holds:
  - calm: { requestsPerSecond: 150 }
