about: Enabling PITR takes a backup at once, also if the last one was of another schedule.
engine: mongodb
steps:
  - { do: edit, spec: { backup: { to: { claim: { name: backups } }, schedule: "* * * * *" } } }
  - { do: wait, seconds: 65 }
  - { do: compare }
  - { do: drill }
