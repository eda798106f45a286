about: A StorageClass without expansion is reported in the words of Kubernetes, and holds up no other change.
engine: app
start: { storage: { class: ext4 } }
steps:
  - { do: edit, spec: { storage: { size: 2Gi } }, bad: true }
  - { do: expect, command: 'kubectl get RESOURCE -o jsonpath={.status.blocked}', matches: must support resize }
  - { do: edit, spec: { pod: { labels: { team: shop } } } }
  - { do: expect, command: kubectl get pods -l team=shop -o name, matches: '^(\S+\n){3}$', seconds: 180 }
  - { do: expect, command: 'kubectl get RESOURCE -o jsonpath={.status.blocked}', matches: must support resize }
  - { do: settle }
