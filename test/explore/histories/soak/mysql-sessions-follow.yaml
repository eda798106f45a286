about: Drivers with default settings follow a requested switchover, a DBA's own, and a frozen primary that thaws after its failover.
engine: mysql
steps:
  - { do: switchover, member: follower }
  - { do: watch }
  - { do: settle }
  - { do: by-hand, name: step-down, member: follower }
  - { do: watch }
  - { do: settle }
  - { do: freeze, member: leader }
  - { do: await-writes }
  - { do: heal }
  - { do: watch }
  - { do: settle }
