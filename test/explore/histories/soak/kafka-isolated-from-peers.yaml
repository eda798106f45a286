about: The active controller loses its peers, and then a follower does. A fenced broker still answers, and must not count as ready.
engine: kafka
start: { version: 3.9.2 }
steps:
  - { do: isolate-from-peers, member: leader }
  - { do: watch, seconds: 60 }
  - { do: settle }
  - { do: isolate-from-peers, member: follower }
  - { do: watch, seconds: 30 }
  - { do: settle }
