about: The disk of a follower hangs, and the binding Secret is deleted.
engine: etcd
steps:
  - { do: hang-disk, member: follower }
  - { do: delete-secret, name: app }
  - { do: watch }
  - { do: compare }
