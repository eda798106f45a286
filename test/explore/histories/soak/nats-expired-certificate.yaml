about: The certificate expires. The members answer without TLS, and the cluster must not be Available.
engine: nats
start: { tls: { secret: own-tls } }
steps:
  - { do: expire-certificate }
  - { do: watch }
  - { do: settle }
