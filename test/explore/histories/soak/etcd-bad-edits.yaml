about: A version that has no image, and an invalid label. The status says what is wrong, and the revert mends each.
engine: etcd
steps:
  - { do: edit, spec: { version: 3.5.99 }, bad: true }
  - { do: expect, command: quorate status KEY, matches: '3\.5\.99 and does not start.*rolls the member back', seconds: 240 }
  - { do: compare }
  - { do: edit, spec: { size: 5, pod: { labels: { etcd_cluster: other } } }, bad: true }
  - { do: expect, command: 'kubectl get RESOURCE -o jsonpath={.status.conditions}', matches: 'spec\.pod\.labels: .*remove etcd_cluster' }
  - { do: expect, command: 'kubectl get pods -l etcd_cluster=db -o name', matches: '^pod/db-1\npod/db-2\npod/db-3\n$' }
  - { do: compare }
