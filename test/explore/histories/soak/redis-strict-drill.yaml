about: A strict cluster passes its drill, which has one member.
engine: redis
start: { shards: 1, replicas: 1, durability: strict }
steps:
  - { do: drill }
