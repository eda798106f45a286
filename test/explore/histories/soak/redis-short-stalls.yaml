about: Five minutes under a saturating load, with a stall of 10 s in every 25. Nothing fails over.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: short-stalls, seconds: 300 }
