about: A primary that has lost its peers keeps its sessions, and answers their reads.
engine: redis
knownFailure: stale-read
start: { shards: 1, replicas: 2 }
steps:
  - { do: isolate-from-peers, member: leader }
  - { do: watch, seconds: 60 }
