about: A pod setting waits for its window, until a command opens one.
engine: postgres
steps:
  - { do: close-window }
  - { do: edit, spec: { pod: { labels: { team: shop } } } }
  - { do: expect, command: quorate status KEY, matches: spec.pod.labels }
  - { do: quorate, command: maintenance KEY --yes, seconds: 600 }
  - { do: expect, command: kubectl get pods -l team=shop, matches: db-1.*db-2.*db-3 }
  - { do: compare }
