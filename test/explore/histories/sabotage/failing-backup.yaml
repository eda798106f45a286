about: A backup cannot succeed, and the checks are not told why.
engine: app
sabotage: operation-fails
start: { members: 1, save: ['false'] }
steps:
  - { do: backup }
  - { do: settle }
