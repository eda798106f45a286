about: Quorate does not cancel the auto-rejoin of an expelled member.
engine: mysql
steps:
  - { do: freeze, member: follower }
  - { do: expect, command: 'kubectl exec MEMBER -- mysql --defaults-file=/data/client.cnf -Ne "SELECT COUNT(*) FROM performance_schema.replication_group_members"', matches: ^2 }
  - { do: settle }
  - { do: freeze, member: follower }
  - { do: expect, command: 'kubectl exec MEMBER -- mysql --defaults-file=/data/client.cnf -Ne "SELECT COUNT(*) FROM performance_schema.replication_group_members"', matches: ^2 }
  - { do: settle }
  - { do: expect, command: kubectl logs MEMBER, member: follower, matches: '^(?!.*Started auto-rejoin.*Plugin .group_replication. (is starting|has been stopped)).*Member was able to join' }
