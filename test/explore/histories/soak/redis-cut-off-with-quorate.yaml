about: A partial partition with Quorate on the primary's side, then during outages of the API server and of DNS.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: quorate, command: "switchover KEY MEMBER --yes", member: beside-quorate }
  - { do: settle }
  - { do: partial-partition, member: beside-quorate }
  - { do: watch }
  - { do: settle }
  - { do: partial-partition, member: leader }
  - { do: hang-control-plane, name: apiserver, seconds: 20 }
  - { do: await-writes, seconds: 60 }
  - { do: settle }
  - { do: hang-control-plane, name: dns }
  - { do: partial-partition, member: leader }
  - { do: wait, seconds: 35 }
  - { do: settle }
