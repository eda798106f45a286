about: A member's disk returns EIO, and works again after its node has rebooted. The partition leaves a pod that sees all mounts.
engine: etcd
steps:
  - { do: isolate-from-peers, member: leader }
  - { do: watch }
  - { do: compare }
  - { do: fail-disk, member: other-follower }
  - { do: watch }
  - { do: compare }
