about: The certificate expires, and the renewed one is never loaded.
engine: redis
knownFailure: never-ready
start: { shards: 1, replicas: 2, tls: { secret: own-tls } }
steps:
  - { do: expire-certificate }
  - { do: wait, seconds: 10 }
  - { do: settle }
