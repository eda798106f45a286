about: An in-place resize switches the primary over while the window is closed.
engine: postgres
start: { pod: { resources: { requests: { cpu: 10m } } } }
steps:
  - { do: close-window }
  - { do: edit, spec: { pod: { resources: { requests: { cpu: 20m } } } } }
  - { do: watch, seconds: 40 }
