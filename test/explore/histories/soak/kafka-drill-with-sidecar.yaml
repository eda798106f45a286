about: A drill runs without its source's sidecar, and with retention off.
engine: kafka
start:
  pod:
    sidecars:
      - { name: sidecar, image: "docker.io/library/redis:8.0.2", command: [sh, -c, "trap exit TERM; sleep infinity & wait"] }
steps:
  - { do: drill }
