name: api-busy
about: The API server throttles requests with 429 and Retry-After.
steps:
  - create: { size: 1 }
  - settle: { withinMs: 150000 }
  - apiFaults:
      rules:
        - { verb: create, resource: pods, status: 429, retryAfterSeconds: 1, times: 2 }
        - { verb: patch, resource: etcdclusters, status: 429, retryAfterSeconds: 1, times: 2 }
        - { verb: patch, resource: etcdclusters/status, status: 429, retryAfterSeconds: 1, times: 2 }
        - { verb: list, resource: services, status: 429, retryAfterSeconds: 1, times: 2 }
  - scale: { size: 2 }
  - settle: { withinMs: 150000 }
holds:
  - calm: { requestsPerSecond: 150 }
