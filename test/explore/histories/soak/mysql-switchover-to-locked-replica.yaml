about: A switchover to a secondary that applies nothing does not stop the writes.
engine: mysql
steps:
  - { do: by-hand, name: lock-replica, member: follower }
  - { do: quorate, command: switchover KEY MEMBER --yes --no-wait, member: follower }
  - { do: watch, seconds: 30 }
  - { do: compare }
