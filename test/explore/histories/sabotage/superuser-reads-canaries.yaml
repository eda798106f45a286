about: A superuser's session reads the table of the canaries, and the checks are not told.
engine: postgres
sabotage: right-gained
start: { members: 1 }
steps:
  - do: expect
    command: kubectl exec MEMBER -- sh -c "/usr/lib/postgresql/*/bin/psql app -c 'TABLE canaries' 2>&1 || true"
    matches: canary
  - { do: settle }
