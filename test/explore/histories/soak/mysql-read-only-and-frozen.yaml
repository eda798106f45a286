about: The primary's file system turns read-only. Then the next primary's process is frozen.
engine: mysql
start: { volumeClaimTemplate: { spec: { storageClassName: ext4 } } }
steps:
  - { do: fail-disk, member: leader }
  - { do: watch }
  - { do: settle }
  - { do: freeze, member: leader }
  - { do: watch }
  - { do: settle }
