about: The pods of a restore in place get an image that is missing. They stay after the revert.
engine: kafka
steps:
  - { do: backup }
  - { do: restore }
  - { do: wait, seconds: 5 }
  - { do: edit, spec: { monitoring: { image: "localhost:1/missing:1" } }, bad: true }
  - { do: watch, seconds: 45 }
  - { do: compare }
