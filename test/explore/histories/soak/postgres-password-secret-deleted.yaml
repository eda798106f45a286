about: Without the Secret <name>-password there is no failover.
engine: postgres
steps:
  - { do: delete-secret, name: password }
  - { do: delete-pod, member: leader }
  - { do: watch }
