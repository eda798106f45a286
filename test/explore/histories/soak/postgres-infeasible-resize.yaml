about: No node has 500 CPUs. The pods keep their size, and SpecApplied is true.
engine: postgres
steps:
  - { do: edit, spec: { pod: { resources: { requests: { cpu: "500" } } } }, bad: true }
  - { do: watch, seconds: 30 }
