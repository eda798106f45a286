about: A setting and the password are changed by hand, and put back.
engine: kafka
steps:
  - { do: by-hand, name: change-setting, member: leader }
  - { do: by-hand, name: change-password }
  - { do: watch }
  - { do: compare }
  - { do: change-user-password }
