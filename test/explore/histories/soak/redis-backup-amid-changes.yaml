about: A setting changes and the primary is switched over during a backup, which is then restored.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: backup }
  - { do: edit, spec: { config: { maxmemory-policy: volatile-ttl } } }
  - { do: quorate, command: switchover KEY MEMBER --yes --no-wait, member: follower }
  - { do: settle }
  - { do: compare }
  - { do: restore-copy }
