about: A member that answers Quorate but reaches no peer does not count as ready.
engine: mongodb
steps:
  - { do: isolate-from-peers, member: leader }
  - { do: watch, seconds: 30 }
  - { do: settle }
