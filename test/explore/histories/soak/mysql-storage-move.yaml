about: Every member moves to another StorageClass. The first successor joins under load.
engine: mysql
steps:
  - { do: load }
  - { do: edit, spec: { volumeClaimTemplate: { spec: { storageClassName: network } } } }
  - { do: wait, seconds: 20 }
  - { do: settle }
