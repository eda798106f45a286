about: A full disk tears the commit log, and the next starts fail. The member returns once there is room.
engine: cassandra
steps:
  - { do: fill-disk, member: follower }
  - { do: watch, seconds: 75 }
  - { do: settle }
