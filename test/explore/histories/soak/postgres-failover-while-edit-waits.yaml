about: An edit waits for a window and for approval, and the primary's pod is lost.
engine: postgres
steps:
  - { do: close-window }
  - { do: require-approval }
  - { do: edit, spec: { pod: { labels: { team: shop } } } }
  - { do: approve }
  - { do: wait, seconds: 5 }
  - { do: delete-pod, member: leader }
  - { do: watch }
  - { do: compare }
