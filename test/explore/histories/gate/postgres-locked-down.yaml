about: The namespace assigns uids as OpenShift does, injects a sidecar as a mesh does, and has a quota on limits.
engine: postgres
namespace: locked-down
start: { pod: { resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { cpu: '2', memory: 1Gi } } } }
steps:
  - { do: expect, command: kubectl exec MEMBER -c postgres -- id -u, matches: '1000680000' }
  - { do: expect, command: kubectl exec MEMBER -c mesh -- true }
  - { do: delete-pod, member: leader }
  - { do: settle }
  - { do: backup }
  - { do: settle }
  - { do: restore-copy, spec: { members: 1 } }
