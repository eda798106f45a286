about: With TLS, clients are redirected by hostname. A switchover to a pod that DNS caches do not know yet would pause their writes.
engine: redis
start: { shards: 3, replicas: 1, tls: {} }
steps:
  - { do: edit, spec: { pod: { env: [{ name: EXTRA, value: x }] } } }
  - { do: settle }
