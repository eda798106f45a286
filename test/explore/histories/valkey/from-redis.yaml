about: A running Redis 8 moves to Valkey by one edit, and loses no write.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: change, spec: { image: docker.io/valkey/valkey, version: 9.1.0 } }
  - { do: settle }
  - { do: expect, command: kubectl exec MEMBER -- redis-server --version, matches: v=9.1.0 }
