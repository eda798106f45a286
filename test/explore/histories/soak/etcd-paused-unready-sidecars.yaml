about: All sidecars turn unready in a paused cluster, so the Service has no endpoint. Available must say so.
engine: etcd
start: { pod: { sidecars: [ { name: sidecar, image: docker.io/library/redis:8.0.2, command: [ sh, -c, trap exit TERM; sleep infinity & wait ], readinessProbe: { exec: { command: [ test, "!", -e, /dev/shm/unready ] }, periodSeconds: 5, timeoutSeconds: 5 } } ] } }
steps:
  - { do: edit, spec: { paused: true } }
  - { do: fail-sidecars }
  - { do: wait, seconds: 55 }
  - { do: compare }
