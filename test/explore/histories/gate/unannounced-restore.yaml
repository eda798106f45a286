about: A restore in place of which the checks are not told. They must miss the writes since the backup.
engine: redis
sabotage: write-lost
start: { shards: 1, replicas: 2 }
steps:
  - { do: backup }
  - { do: settle }
  - { do: wait, seconds: 5 }
  - { do: quorate, command: restore KEY --in-place --backup backup-1 --confirm db --no-wait }
  - { do: compare }
