about: A member that answers Quorate but reaches no peer does not count as ready, and a rolling update takes down no other.
engine: cassandra
steps:
  - { do: isolate-from-peers, member: leader }
  - { do: watch, seconds: 30 }
  - { do: settle }
  - { do: isolate-from-peers, member: leader }
  - { do: edit, spec: { pod: { automountServiceAccountToken: true } } }
  - { do: watch, seconds: 30 }
  - { do: settle }
