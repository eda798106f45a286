import type { Example } from '../../sdk/internal/plan.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'mongodb.yaml',
  servers,
  required: { tls: {} },
  sizes: { pod: { resources: { requests: { cpu: '500m', memory: '2Gi' }, limits: { memory: '2Gi' } } } },
  tries: [
    [
      'Inspect the cluster; describe shows what Quorate did and why:',
      'kubectl get mongodbs,pods && kubectl describe mongodb example-mongodb',
    ],
    ['Scale out to five members:', 'kubectl scale mongodb example-mongodb --replicas=5'],
    [
      'Delete a member with its PVC, and watch Quorate replace it:',
      'kubectl delete pod/example-mongodb-1 pvc/example-mongodb-1 --wait=false && npx quorate status --watch',
    ],
    [
      'Write and read, using the application URI:',
      `kubectl get secret example-mongodb-app -o jsonpath='{.data.uri}' | base64 --decode | kubectl exec -i example-mongodb-2 -- sh -c 'uri="$(cat)&tlsCAFile=/etc/mongodb-tls/ca.crt"; echo "$1" | mongoimport --quiet -c greetings "$uri" && mongoexport --quiet -c greetings "$uri"' mongo '{"text": "hello"}'`,
    ],
  ],
};
