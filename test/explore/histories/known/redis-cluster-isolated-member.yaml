about: One isolated replica makes a Redis Cluster unavailable by its status, while it serves.
engine: redis
knownFailure: unavailable-untrue
steps:
  - { do: isolate-from-peers, member: other-follower }
  - { do: watch, seconds: 60 }
