import type { Example } from '../../reconciler/example.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'zookeeper.yaml',
  servers,
  tries: [
    [
      'Look at it; describe says what was done and why:',
      'kubectl get zookeepers,pods && kubectl describe zookeeper example-zookeeper',
    ],
    ['Grow it to five members:', 'kubectl scale zookeeper example-zookeeper --replicas=5'],
    [
      'Take a member away with its disk, and watch another one take its place:',
      'kubectl delete pod/example-zookeeper-1 pvc/example-zookeeper-1 --wait=false && npx quorate status --watch',
    ],
  ],
};
