about: The former primary ends its sessions, which would get READONLY for good.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: quorate, command: switchover KEY MEMBER --yes, member: follower }
  - { do: watch, seconds: 30 }
