about: The primary's file system turns read-only. Then the next primary's process is frozen.
engine: redis
start: { shards: 1, replicas: 2, storage: { class: ext4 } }
steps:
  - { do: fail-disk, member: leader }
  - { do: watch }
  - { do: settle }
  - { do: freeze, member: leader }
  - { do: watch }
  - { do: settle }
