about: The labels are removed from all objects, and the port of a Service is changed. Both are put back, and no member restarts.
engine: etcd
steps:
  - { do: expect, command: 'kubectl label pods,pvc,services,pdb -l etcd_cluster=db etcd_cluster- quorate.io/cluster-' }
  # Three pods, three PVCs, two Services and the PDB.
  - { do: expect, command: 'kubectl get pods,pvc,services,pdb -l etcd_cluster=db,quorate.io/cluster=db -o name', matches: '^(\S+\n){9}$' }
  - { do: expect, command: 'kubectl patch service db-client --type=json -p=[{"op":"replace","path":"/spec/ports/0/port","value":12379}]' }
  - { do: expect, command: 'kubectl get service db-client -o jsonpath={.spec.ports[0].port}', matches: ^2379$ }
  - { do: compare }
