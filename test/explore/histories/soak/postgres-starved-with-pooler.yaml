about: The primary is so short of CPU that new connections time out. It still commits, so it is Available and stays the primary.
engine: postgres
start: { pooler: {} }
steps:
  - { do: starve, millicores: 20, member: leader }
  - { do: watch }
  - { do: compare }
