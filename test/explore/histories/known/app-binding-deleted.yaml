about: An idle cluster without a password gets its deleted binding Secret back only at its next resync.
engine: app
knownFailure: revert-differs
steps:
  - { do: wait, seconds: 70 }
  - { do: delete-secret, name: app }
  - { do: compare }
