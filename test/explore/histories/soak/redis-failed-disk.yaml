about: The primary's disk returns EIO. It is fenced, and another member takes over.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: fail-disk, member: leader }
  - { do: watch }
  - { do: compare }
