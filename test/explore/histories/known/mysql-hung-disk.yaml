about: The primary's disk hangs. Nothing commits, and Available stays true.
engine: mysql
knownFailure: available-untrue
steps:
  - { do: hang-disk, member: leader }
  - { do: watch }
