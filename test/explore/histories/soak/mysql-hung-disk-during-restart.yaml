about: The primary's disk hangs while a rolling update has another member down. That one joins again, and the majority takes over.
engine: mysql
steps:
  - { do: edit, spec: { pod: { initContainers: [{ name: slow, image: "docker.io/library/redis:8.0.2", command: [sleep, "15"] }] } } }
  - { do: wait, seconds: 20 }
  - { do: hang-disk, member: leader }
  - { do: watch }
