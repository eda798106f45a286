about: A setting restarts each server inside its pod. The plan must count the former primary too, which restarts when it is rewound.
engine: postgres
steps:
  - { do: planned-edit, spec: { config: { max_connections: 120 } } }
