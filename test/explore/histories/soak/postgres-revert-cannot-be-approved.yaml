about: The API server refuses the pods of an approved edit. Blocked has no command to approve the revert.
engine: postgres
steps:
  - { do: require-approval }
  - { do: edit, spec: { pod: { runtimeClassName: missing } }, bad: true }
  - { do: approve }
  - { do: watch, seconds: 30 }
  - { do: compare }
