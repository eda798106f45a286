about: A rolling update gives every member of a cache a new name. A subscriber must still hear its channel.
engine: redis
start: { persistence: false }
steps:
  - { do: edit, spec: { pod: { env: [{ name: EXTRA, value: x }] } } }
  - { do: settle }
