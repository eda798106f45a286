about: The certificate expires, and the members restart for the renewed one.
engine: redis
start: { shards: 1, replicas: 2, tls: { secret: own-tls } }
steps:
  - { do: expire-certificate }
  - { do: wait, seconds: 10 }
  - { do: settle }
