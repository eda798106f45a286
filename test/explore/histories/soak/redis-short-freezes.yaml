about: A primary that freezes for 2 s at a time under load stays the primary.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: load }
  - { do: short-freezes, seconds: 120 }
  - { do: compare }
