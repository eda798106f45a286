about: A member is replaced, and the checks are not told.
engine: redis
sabotage: needless-replacement
start: { shards: 1, replicas: 2 }
steps:
  - { do: expect, command: quorate replace MEMBER --yes, member: follower }
  - { do: settle }
