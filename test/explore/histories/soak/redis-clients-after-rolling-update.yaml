about: A cache's rolling update gives every member a new name. A subscriber is redirected by no member, and must still find them.
engine: redis
start: { persistence: false }
steps:
  - { do: edit, spec: { config: { cluster-node-timeout: 6000 } } }
  - { do: watch }
  - { do: compare }
