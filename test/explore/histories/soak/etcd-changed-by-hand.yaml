about: The password is changed by hand, and put back.
engine: etcd
steps:
  - { do: by-hand, name: change-password }
  - { do: watch }
  - { do: compare }
