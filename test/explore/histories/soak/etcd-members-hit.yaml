about: Members are killed, frozen and deleted, alone and in pairs, and one fills its disk.
engine: etcd
steps:
  - { do: kill, member: leader }
  - { do: watch }
  - { do: settle }
  - { do: freeze, member: leader }
  - { do: watch }
  - { do: settle }
  - { do: fill-disk, member: leader }
  - { do: watch }
  - { do: settle }
  - { do: kill, member: follower }
  - { do: kill, member: other-follower }
  - { do: wait, seconds: 10 }
  - { do: settle }
  - { do: freeze, member: follower }
  - { do: freeze, member: other-follower }
  - { do: wait, seconds: 10 }
  - { do: settle }
  - { do: delete-pod, member: follower }
  - { do: delete-pod, member: other-follower }
  - { do: wait, seconds: 10 }
  - { do: settle }
