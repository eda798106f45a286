import type { Example } from '../../sdk/internal/plan.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'etcd-quickstart.yaml',
  required: { size: 3, password: {}, tls: {} },
  // The database may grow to 2 GiB, and etcd maps all of it.
  sizes: {
    pod: {
      resources: { requests: { cpu: '250m', memory: '4Gi' }, limits: { memory: '4Gi' } },
      persistentVolumeClaimSpec: { resources: { requests: { storage: '10Gi' } } },
    },
  },
  servers,
  tries: [
    [
      'Inspect the cluster; describe shows what was done and why:',
      'kubectl get etcd,pods && kubectl describe etcd example-etcd-cluster',
    ],
    [
      'Write and read with etcdctl:',
      'kubectl exec example-etcd-cluster-1 -- etcdctl put greeting hello',
      'kubectl exec example-etcd-cluster-3 -- etcdctl get greeting',
    ],
    ['Scale it to five members:', 'kubectl scale etcdcluster example-etcd-cluster --replicas=5'],
    [
      "Delete a member's pod and watch the cluster recover:",
      'kubectl delete pod example-etcd-cluster-1 --wait=false && npx quorate status --watch',
    ],
  ],
};
