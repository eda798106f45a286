about: The advice of docs/operations/disk-full.md for a cluster in which no member has room.
engine: postgres
start:
  members: 1
  storage: { class: ext4 }
  backup: { to: { claim: { name: backups } }, schedule: "0 3 1 1 *", continuous: true }
steps:
  - { do: expect, command: kubectl wait RESOURCE --for=condition=BackedUpContinuously, seconds: 180 }
  - { do: backup }
  - { do: await-backup }
  - { do: fill-disk, member: leader }
  - { do: load }
  - { do: wait, seconds: 20 }
  - { do: edit, spec: { storage: { class: zonal, size: 2Gi } } }
  - { do: restore, name: pitr }
  - { do: await-ready }
  - { do: settle }
