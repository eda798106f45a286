about: A connection to the former primary stays open, and gets READONLY for good.
engine: redis
knownFailure: connection-stuck
start: { shards: 1, replicas: 2 }
steps:
  - { do: quorate, command: switchover KEY MEMBER --yes, member: follower }
  - { do: watch, seconds: 30 }
