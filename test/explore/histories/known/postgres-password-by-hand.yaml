about: The password of app is changed by hand. The binding Secret does not log in, and Available stays true.
engine: postgres
knownFailure: available-untrue
steps:
  - { do: by-hand, name: change-password }
  - { do: watch }
