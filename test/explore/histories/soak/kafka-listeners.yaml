about: A listener of each kind is added while clients write. A replacement takes over its predecessor's addresses. Then all are removed.
engine: kafka
steps:
  - { do: add-listeners }
  - { do: check-listeners }
  - { do: settle }
  - { do: delete-pvc, member: follower }
  - { do: watch }
  - { do: settle }
  - { do: check-listeners }
  - { do: compare }
