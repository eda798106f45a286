about: The backup vanishes after a restore in place has verified it. The Restore fails, and its command brings every write back.
engine: postgres
steps:
  - { do: backup }
  - { do: fail-restore }
  - { do: compare }
