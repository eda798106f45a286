about: A pod is deleted, and the checks are not told.
engine: redis
sabotage: needless-restart
start: { shards: 1, replicas: 2 }
steps:
  - { do: expect, command: kubectl delete pod MEMBER --wait=false, member: follower }
  - { do: settle }
