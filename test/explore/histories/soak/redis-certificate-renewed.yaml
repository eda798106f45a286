about: A certificate that is about to expire is renewed, and no member restarts.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: age-certificate }
  - { do: settle }
