about: The primary's disk hangs. Nothing commits, there is no failover, and Available stays true.
engine: postgres
knownFailure: writes-stopped
steps:
  - { do: hang-disk, member: leader }
  - { do: watch }
