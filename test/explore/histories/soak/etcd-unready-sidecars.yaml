about: All sidecars are unready, so the Service has no endpoint. Available stays true.
engine: etcd
start: { pod: { sidecars: [ { name: sidecar, image: docker.io/library/redis:8.0.2, command: [ sh, -c, trap exit TERM; sleep infinity & wait ], readinessProbe: { exec: { command: [ test, "!", -e, /dev/shm/unready ] }, periodSeconds: 5, timeoutSeconds: 5 } } ] } }
steps:
  - { do: fail-sidecars }
  - { do: watch }
