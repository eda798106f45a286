about: A setting and the password are changed by hand, and put back. A primary that is made read-only is not Available.
engine: postgres
steps:
  - { do: by-hand, name: change-setting, member: leader }
  - { do: by-hand, name: change-password }
  - { do: watch }
  - { do: compare }
  - { do: by-hand, name: read-only, member: leader }
  - { do: watch }
  - { do: compare }
  - { do: change-user-password }
