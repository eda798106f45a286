about: Each member has its own data, so a Restore is not Complete while one restarts.
engine: app
steps:
  - { do: wait, seconds: 30 }
  - { do: backup }
  - { do: restore-copy }
