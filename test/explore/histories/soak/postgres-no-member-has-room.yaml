about: The advice of docs/operations/disk-full.md for a cluster in which no member has room.
engine: postgres
start: { members: 1, storage: { class: ext4 } }
steps:
  - { do: backup }
  - { do: await-backup }
  - { do: fill-disk, member: leader }
  - { do: wait, seconds: 30 }
  - { do: edit, spec: { storage: { class: zonal, size: 2Gi } } }
  - { do: restore }
  - { do: await-ready }
  - { do: settle }
