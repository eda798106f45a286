about: The primary's disk hangs. It is fenced, and another member takes over.
engine: postgres
start: { pooler: {} }
steps:
  - { do: hang-disk, member: leader }
  - { do: watch }
  - { do: compare }
