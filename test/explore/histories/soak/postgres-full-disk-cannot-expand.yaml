about: The advice of docs/operations/disk-full.md for a StorageClass that cannot expand.
engine: postgres
start: { storage: { class: ext4 } }
steps:
  - { do: fill-disk, member: follower }
  - { do: wait, seconds: 20 }
  - { do: edit, spec: { storage: { class: zonal, size: 2Gi } } }
  - { do: quorate, command: replace --yes MEMBER, member: follower }
  - { do: await-ready }
  - { do: settle }
