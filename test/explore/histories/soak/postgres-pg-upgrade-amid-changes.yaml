about: A major upgrade amid schema changes, during which the primary is lost
engine: postgres
start: { version: "15.18", majorUpgrade: pg_upgrade }
steps:
  - { do: change-schema, name: "1" }
  - { do: upgrade, spec: { version: "17.12" } }
  - { do: wait, seconds: 10 }
  - { do: change-schema, name: "2" }
  - { do: delete-pod, member: leader }
  - { do: settle }
  - { do: verify }
  - { do: drill }
