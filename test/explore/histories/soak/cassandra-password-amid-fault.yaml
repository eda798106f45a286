about: The binding Secret logs in although a member fails during the rotation of its password.
engine: cassandra
start: { password: { secret: own-password } }
steps:
  - { do: renew-secret, name: own-password }
  - { do: edit, spec: { repairEvery: 2h } }
  - { do: wait, seconds: 2 }
  - { do: freeze, member: leader }
  - { do: watch, seconds: 20 }
  - { do: settle }
