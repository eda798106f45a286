about: No node accepts an evicted member, and then a node is lost for good. Each time the status gives the command that helps.
engine: etcd
start: { pod: { persistentVolumeClaimSpec: { storageClassName: local } } }
steps:
  - { do: drain, member: follower }
  - { do: expect, command: 'kubectl get RESOURCE -o jsonpath={.status.conditions}', matches: 'kubectl uncordon node\d', seconds: 180 }
  - { do: compare }
  - { do: power-off, member: follower }
  - { do: expect, command: 'kubectl get RESOURCE -o jsonpath={.status.conditions}', matches: 'its node (node\d) is not ready .*kubectl delete node \1', seconds: 180 }
  - { do: compare }
  - { do: delete-node, member: follower }
  - { do: await-ready }
  - { do: settle }
