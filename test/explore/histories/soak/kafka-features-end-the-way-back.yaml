about: After an upgrade the new features are enabled. From then on a downgrade is refused.
engine: kafka
start: { version: 3.9.2 }
steps:
  - { do: change, spec: { version: 4.4.0, featuresAfter: 5s } }
  - { do: wait, seconds: 30 }
  - { do: edit, spec: { version: 3.9.2 }, bad: true }
  - { do: expect, command: kubectl get RESOURCE -o json, matches: does not support them }
  - { do: settle }
