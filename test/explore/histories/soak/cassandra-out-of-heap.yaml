about: The JVM is sized by its container's limits, and restarts when it runs out of heap.
engine: cassandra
start: { racks: [{ name: a }, { name: b }, { name: c }] }
steps:
  - { do: expect, command: 'kubectl exec MEMBER -- sh -c "cat /proc/[0-9]*/cmdline; true"', matches: '^(?=.*-Xmx512M)(?=.*MaxDirectMemorySize=256M)(?=.*ParallelGCThreads=3)' }
  - { do: by-hand, name: exhaust-heap, member: other-follower }
  - { do: expect, command: kubectl logs MEMBER --previous, member: other-follower, matches: Terminating due to java.lang.OutOfMemoryError, seconds: 240 }
  - { do: settle }
  - { do: edit, spec: { members: 2 }, bad: true }
  - { do: expect, command: kubectl get RESOURCE -o json, matches: keyspace explore has replication factor 3 }
  - { do: compare }
