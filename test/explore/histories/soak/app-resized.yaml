about: The volumes grow, and the pods get more CPU. No member restarts for either.
engine: app
start: { storage: { class: local }, pod: { resources: { requests: { cpu: 10m } } } }
steps:
  - { do: change, spec: { storage: { size: 2Gi } } }
  - { do: expect, command: 'kubectl get pvc -l quorate.io/cluster=db -o jsonpath={..status.capacity.storage}', matches: ^2Gi 2Gi 2Gi$ }
  - { do: change, spec: { pod: { resources: { requests: { cpu: 20m } } } } }
  - { do: expect, command: 'kubectl get pods -l quorate.io/cluster=db -o jsonpath={..containerStatuses[0].resources.requests.cpu}', matches: ^20m 20m 20m$ }
  - { do: expect, command: 'kubectl get pods -l quorate.io/cluster=db -o jsonpath={..containerStatuses[0].restartCount}', matches: ^0 0 0$ }
  - { do: expect, command: quorate events KEY --since 1h, matches: '(resizing its pod in place.*){3}' }
