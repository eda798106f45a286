about: A restore in place of which the checks are not told. It brings deleted keys back.
engine: redis
sabotage: deleted-returns
start: { shards: 1, replicas: 2 }
steps:
  - { do: wait, seconds: 30 }
  - { do: backup }
  - { do: settle }
  - { do: wait, seconds: 10 }
  - { do: quorate, command: restore KEY --in-place --backup backup-1 --confirm db --no-wait }
  - { do: settle }
