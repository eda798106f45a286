about: CLUSTER FORGET makes every node replace its nodes.conf without a sync. Then all lose power.
engine: redis
steps:
  - { do: delete-pvc, member: follower }
  - { do: wait, seconds: 12 }
  - { do: power-off-all }
  - { do: settle }
