about: A cache keeps its keys through a rolling update, and returns after it has lost all pods.
engine: redis
start: { persistence: false }
steps:
  - { do: edit, spec: { pod: { labels: { team: shop } } } }
  - { do: apply-resources, name: "1" }
  - { do: settle }
  - { do: kill, member: leader }
  - { do: watch }
  - { do: settle }
  - { do: delete-all-pods }
  - { do: watch }
  - { do: compare }
  - { do: check-resources }
