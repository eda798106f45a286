about: While clients get time to switch to TLS, the cluster is not Ready, because all members restart again.
engine: redis
start: { shards: 1, replicas: 2, allowUnencrypted: true }
steps:
  - { do: edit, spec: { allowUnencrypted: null, tls: { clientGracePeriod: 90s } } }
  - { do: settle }
  - { do: wait, seconds: 150 }
