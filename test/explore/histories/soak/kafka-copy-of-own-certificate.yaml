about: A cluster with the user's own certificate is restored under another name, with Quorate's CA.
engine: kafka
start: { tls: { secret: own-tls }, password: { secret: own-password } }
steps:
  - { do: backup }
  - { do: settle }
  - { do: restore-copy }
