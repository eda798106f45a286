about: An idle cluster without a password gets its deleted binding Secret back after the manual's command.
engine: app
steps:
  - { do: wait, seconds: 70 }
  - { do: delete-secret, name: app }
  - { do: compare }
