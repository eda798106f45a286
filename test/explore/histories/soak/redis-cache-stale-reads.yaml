about: The deposed primary of a cache ends its sessions, and answers no stale read.
engine: redis
start: { shards: 1, replicas: 2, persistence: false }
steps:
  - { do: isolate-from-peers, member: leader }
  - { do: watch, seconds: 60 }
  - { do: settle }
