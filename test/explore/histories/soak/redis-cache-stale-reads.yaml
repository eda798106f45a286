about: The deposed primary of a cache keeps its sessions, and answers their reads.
engine: redis
knownFailure: stale-read
start: { shards: 1, replicas: 2, persistence: false }
steps:
  - { do: isolate-from-peers, member: leader }
  - { do: watch, seconds: 60 }
  - { do: settle }
