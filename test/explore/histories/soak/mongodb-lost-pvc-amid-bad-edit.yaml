about: A bad edit keeps one member down, and another vanishes with its PVC. The first falls back, to what it was.
engine: mongodb
steps:
  - { do: edit, spec: { pod: { schedulerName: missing } }, bad: true }
  - { do: wait, seconds: 20 }
  - { do: delete-pvc, member: follower }
  - { do: watch }
  - { do: compare }
