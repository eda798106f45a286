about: A member whose disk was full for a while returns soon after.
engine: cassandra
steps:
  - { do: fill-disk, member: follower }
  - { do: watch, seconds: 30 }
  - { do: compare }
