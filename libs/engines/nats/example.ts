import type { Example } from '../../sdk/plan.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'nats.yaml',
  required: { password: {}, tls: {} },
  sizes: { pod: { resources: { requests: { cpu: '250m', memory: '1Gi' }, limits: { memory: '1Gi' } } } },
  servers,
  tries: [
    [
      'Inspect the cluster; describe shows what Quorate did and why:',
      'kubectl get nats,pods && kubectl describe nats example-nats',
    ],
    ['Scale out to five members:', 'kubectl scale nats example-nats --replicas=5'],
    [
      'Delete a member with its PVC, and watch Quorate replace it:',
      'kubectl delete pod/example-nats-1 pvc/example-nats-1 --wait=false && npx quorate status --watch',
    ],
  ],
};
