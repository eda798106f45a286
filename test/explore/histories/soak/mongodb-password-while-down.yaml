about: A password that is changed by hand is put back while the plan waits for a member that is down.
engine: mongodb
steps:
  - { do: hang-disk, member: leader }
  - { do: isolate-pod, member: leader }
  - { do: wait, seconds: 25 }
  - { do: by-hand, name: change-password, member: leader }
  - { do: watch }
