about: A primary that freezes for 2 s at a time under load stays the primary.
engine: postgres
steps:
  - { do: load }
  - { do: short-freezes, seconds: 120 }
  - { do: compare }
