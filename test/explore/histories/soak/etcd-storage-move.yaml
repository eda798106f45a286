about: Every member moves to another StorageClass. The first successor joins under load.
engine: etcd
steps:
  - { do: load }
  - { do: edit, spec: { pod: { persistentVolumeClaimSpec: { storageClassName: network } } } }
  - { do: wait, seconds: 20 }
  - { do: settle }
