name: api-errors
about: The API server fails writes and lists with 500, 503 and 504, then recovers.
steps:
  - create: { size: 1, claims: true }
  - settle: { withinMs: 150000 }
  - apiFaults:
      rules:
        - { verb: create, resource: pods, status: 500, times: 2 }
        - { verb: create, resource: persistentvolumeclaims, status: 503, times: 2 }
        - { verb: patch, resource: etcdclusters, status: 504, times: 2 }
        - { verb: patch, resource: etcdclusters/status, status: 500, times: 2 }
        - { verb: list, resource: pods, status: 503, times: 2 }
        - { verb: delete, resource: pods, status: 500, nth: 2, times: 2 }
  - scale: { size: 2 }
  - settle: { withinMs: 150000 }
  - losePod: { which: newest }
  - settle: { withinMs: 150000 }
  - scale: { size: 1 }
  - settle: { withinMs: 150000 }
holds:
  - calm: { requestsPerSecond: 150 }
