about: A bad setting comes with the removal of the password, and the leader's pod is lost. Writes stop.
engine: zookeeper
knownFailure: writes-stopped
steps:
  - { do: edit, spec: { config: { maxSessionTimeout: long } }, bad: true }
  - { do: edit, spec: { password: null } }
  - { do: delete-secret, name: password }
  - { do: wait, seconds: 15 }
  - { do: delete-pod, member: leader }
  - { do: watch }
