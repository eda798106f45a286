about: The primary's disk returns EIO. It refuses writes, and is not failed over.
engine: redis
knownFailure: writes-stopped
start: { shards: 1, replicas: 2 }
steps:
  - { do: fail-disk, member: leader }
  - { do: watch }
