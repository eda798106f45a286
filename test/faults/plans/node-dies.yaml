name: node-dies
about: The node with all members fails and recovers. The members keep all data on their PVCs.
steps:
  - create: { size: 3, claims: true }
  - settle
  - killNode
  - rest: { ms: 5000 }
  - reviveNode
  - settle
  - killNode
  - scale: { size: 1 }
  - rest: { ms: 3000 }
  - reviveNode
  - settle
