about: The CA is replaced while clients write, and TLS stays on.
engine: cassandra
steps:
  - { do: rotate-ca }
  - { do: settle }
