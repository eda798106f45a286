about: The leader changes, and the checks are not told.
engine: etcd
sabotage: needless-failover
steps:
  - { do: expect, command: quorate switchover KEY MEMBER --yes, member: other-follower }
  - { do: settle }
