about: Drivers with default settings follow a requested switchover, a DBA's own, and a frozen primary that thaws after its failover.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: switchover, member: follower }
  - { do: watch }
  - { do: settle }
  - { do: by-hand, name: step-down, member: leader }
  - { do: watch }
  - { do: settle }
  - { do: freeze, member: leader }
  - { do: await-writes }
  - { do: heal }
  - { do: watch }
  - { do: settle }
