about: The primary returns without its last writes, before a failover has taken it out of the Service. It must answer no read.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: edit, spec: { paused: true } }
  - { do: power-off, member: leader }
  - { do: wait, seconds: 5 }
  - { do: heal }
  - { do: wait, seconds: 25 }
  - { do: settle }
  - { do: compare }
  - { do: verify }
