about: Removing TLS needs a restart of all members. The command in Blocked does that.
engine: nats
steps:
  - { do: edit, spec: { allowUnencrypted: true } }
  - { do: settle }
