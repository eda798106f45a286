about: A restore in place gives all members new names at once, also the replicas that a client knows and has never used.
engine: redis
start: { shards: 3, replicas: 1 }
steps:
  - { do: backup }
  - { do: restore }
  - { do: settle }
