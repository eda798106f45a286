about: Clients find a Redis Cluster again after all members got new names, one by one in a cache's rolling update, and at once in a restore.
engine: redis
start: { persistence: false }
steps:
  - { do: edit, spec: { config: { cluster-node-timeout: 6000 } } }
  - { do: watch }
  - { do: compare }
  - { do: backup }
  - { do: restore }
  - { do: settle }
