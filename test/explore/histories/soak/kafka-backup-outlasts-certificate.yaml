about: A backup that began with an expired certificate goes on with the renewed one.
engine: kafka
start: { tls: { secret: own-tls }, password: { secret: own-password } }
steps:
  - { do: edit, spec: { backup: { to: { claim: { name: backups } }, schedule: 0 3 1 1 *, keep: 1d } } }
  - { do: expire-certificate }
  - { do: hang-disk, member: leader }
  - { do: wait, seconds: 1 }
  - { do: backup }
  - { do: wait, seconds: 15 }
  - { do: watch }
  - { do: compare }
