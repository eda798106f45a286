about: tls.secret does not exist. Clients have no TLS, and SpecApplied is true.
engine: postgres
start: { allowUnencrypted: true }
steps:
  - { do: edit, spec: { allowUnencrypted: null, tls: { secret: missing } }, bad: true }
  - { do: watch }
