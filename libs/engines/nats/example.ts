import type { Example } from '../../reconciler/example.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'nats.yaml',
  servers,
  tries: [
    [
      'Look at it; describe says what was done and why:',
      'kubectl get nats,pods && kubectl describe nats example-nats',
    ],
    ['Grow it to five members:', 'kubectl scale nats example-nats --replicas=5'],
    [
      'Take a member away with its disk, and watch another one take its place:',
      'kubectl delete pod/example-nats-1 pvc/example-nats-1 --wait=false && npx quorate status --watch',
    ],
  ],
};
