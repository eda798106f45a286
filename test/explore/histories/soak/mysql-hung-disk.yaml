about: The primary's disk hangs. It is fenced, and another member takes over.
engine: mysql
steps:
  - { do: hang-disk, member: leader }
  - { do: watch }
  - { do: compare }
