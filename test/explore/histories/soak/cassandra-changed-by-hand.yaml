about: The password is changed by hand, and put back.
engine: cassandra
steps:
  - { do: by-hand, name: change-password }
  - { do: watch }
  - { do: compare }
  - { do: change-user-password }
