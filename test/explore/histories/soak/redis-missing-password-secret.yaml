about: password.secret does not exist yet, and that holds up the failover.
engine: redis
start: { shards: 1, replicas: 2, allowUnencrypted: true, allowUnauthenticated: true }
steps:
  - { do: edit, spec: { allowUnauthenticated: null, password: { secret: missing } }, bad: true }
  - { do: delete-pod, member: leader }
  - { do: watch }
