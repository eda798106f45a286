about: Scheduled events keep their state on the next primary. A plugin can be installed, and no host is blocked.
engine: mysql
steps:
  - { do: expect, command: 'kubectl exec MEMBER -- mysql --defaults-file=/data/client.cnf -Ne "INSTALL PLUGIN connection_control SONAME ''connection_control.so''; UNINSTALL PLUGIN connection_control; SELECT @@max_connect_errors > 1e9"', matches: ^1 }
  - { do: expect, command: 'kubectl exec MEMBER -- mysql --defaults-file=/data/client.cnf -Ne "CREATE EVENT explore.runs ON SCHEDULE EVERY 1 HOUR DO SELECT 1"' }
  - { do: expect, command: 'kubectl exec MEMBER -- mysql --defaults-file=/data/client.cnf -Ne "CREATE EVENT explore.rests ON SCHEDULE EVERY 1 HOUR DISABLE DO SELECT 1"' }
  - { do: wait, seconds: 20 }
  - { do: delete-pvc, member: leader }
  - { do: settle }
  - { do: expect, command: 'kubectl exec MEMBER -- mysql --defaults-file=/data/client.cnf -Ne "SELECT event_name, status FROM information_schema.events ORDER BY 1"', matches: 'rests\sDISABLED\sruns\sENABLED' }
