about: Every member moves to another StorageClass. The first successor joins under load.
engine: cassandra
steps:
  - { do: load }
  - { do: edit, spec: { storage: { class: network } } }
  - { do: wait, seconds: 20 }
  - { do: settle }
