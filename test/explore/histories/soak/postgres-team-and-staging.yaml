about: A tenant's resources and a staging copy come about during a failover.
engine: postgres
start: { locale: { provider: icu, name: de-DE } }
steps:
  - { do: backup }
  - { do: stage }
  - { do: apply-resources, name: "1" }
  - { do: wait, seconds: 15 }
  - { do: delete-pod, member: leader }
  - { do: apply-resources, name: "2" }
  - { do: watch }
  - { do: compare }
  - { do: check-resources }
  - { do: check-staging }
