about: The container sentinel comes and goes with its field, and a missing Secret of its password harms no member.
engine: redis
start: { shards: 1, replicas: 1 }
steps:
  - { do: edit, spec: { sentinel: { masterName: shop } } }
  - { do: settle }
  - { do: edit, spec: { sentinel: { password: { secret: missing } } }, bad: true }
  - { do: watch }
  - { do: delete-pod, member: leader }
  - { do: watch }
  - { do: compare }
