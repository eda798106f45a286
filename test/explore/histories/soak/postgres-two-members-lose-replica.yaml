about: A primary whose only replica is cut off keeps its clients, because Quorate renews its lease.
engine: postgres
start: { members: 2 }
steps:
  - { do: isolate-pod, member: follower }
  - { do: watch, seconds: 60 }
  - { do: settle }
