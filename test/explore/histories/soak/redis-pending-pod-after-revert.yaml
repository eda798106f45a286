about: In a Redis Cluster, a new pod fits no node. It stays Pending after the revert.
engine: redis
start: { allowUnencrypted: true, allowUnauthenticated: true }
steps:
  - { do: edit, spec: { monitoring: { image: "localhost:1/missing:1", resources: { requests: { cpu: "500" } } } }, bad: true }
  - { do: watch }
  - { do: compare }
