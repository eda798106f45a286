about: With NO_BACKSLASH_ESCAPES, passwords with a quote and a backslash work, and show nowhere.
engine: mysql
start: { members: 1, config: { name: no-escapes }, rootPasswordSecret: { name: own-password } }
steps:
  - { do: edit, spec: { users: [{ name: reports, secret: other-password }] } }
  - { do: renew-secret, name: own-password }
  - { do: watch }
  - { do: settle }
  - { do: compare }
