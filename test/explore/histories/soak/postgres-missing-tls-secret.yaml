about: tls.secret does not exist. Clients have no TLS, and SpecApplied is true.
engine: postgres
start: { tls: null }
steps:
  - { do: edit, spec: { tls: { secret: missing } }, bad: true }
  - { do: watch }
