about: The primary is so short of CPU that new connections time out. It is Available while it commits, and stays the primary while it is ready.
engine: postgres
start: { pooler: {} }
steps:
  - { do: starve, millicores: 20, member: leader }
  - { do: watch }
  - { do: compare }
