about: A bad edit keeps one member down, and the other two lose each other. It falls back without waiting for an autoscaler.
engine: kafka
steps:
  - { do: edit, spec: { pod: { schedulerName: missing } }, bad: true }
  - { do: wait, seconds: 30 }
  - { do: isolate-from-peers, member: leader }
  - { do: watch, seconds: 30 }
  - { do: settle }
