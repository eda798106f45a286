name: api-slow
about: The API server responds slowly.
steps:
  - create: { size: 1, claims: true }
  - settle
  - apiFaults:
      rules:
        - { verb: create, delayMs: 1500 }
        - { verb: list, delayMs: 800 }
        - { verb: patch, resource: etcdclusters, delayMs: 1500 }
        - { verb: patch, resource: etcdclusters/status, delayMs: 2500 }
  - scale: { size: 2 }
  - settle
  - losePod: { which: newest }
  - settle
holds:
  - calm: { requestsPerSecond: 150 }
