about: A restore in place is undone, and the old members lose their pods as they return.
engine: nats
steps:
  - { do: backup }
  - { do: undo-restore }
  - { do: wait, seconds: 15 }
  - { do: delete-all-pods }
  - { do: compare }
