about: A single member returns with an edit that is then reverted. Quorate does not restart it, and the status has the command.
engine: etcd
start: { size: 1 }
steps:
  - { do: edit, spec: { pod: { sidecars: [{ name: sidecar, image: "localhost:1/missing:1" }] } }, bad: true }
  - { do: wait, seconds: 5 }
  - { do: delete-pod, member: leader }
  - { do: watch }
  - { do: compare }
