import type { Example } from '../../reconciler/example.ts';
import { servers } from './local-programs.ts';

export const example: Example = {
  file: 'mongodb.yaml',
  servers,
  tries: [
    [
      'Look at it; describe says what was done and why:',
      'kubectl get mongodbs,pods && kubectl describe mongodb example-mongodb',
    ],
    ['Grow it to five members:', 'kubectl scale mongodb example-mongodb --replicas=5'],
    [
      'Take a member away with its disk, and watch another one take its place:',
      'kubectl delete pod/example-mongodb-1 pvc/example-mongodb-1 --wait=false && npx quorate status --watch',
    ],
    [
      'Write, and read, with the URI that applications are given:',
      `kubectl get secret example-mongodb-app -o jsonpath='{.data.uri}' | base64 --decode | kubectl exec -i example-mongodb-2 -- sh -c 'uri=$(cat); echo "$1" | mongoimport --quiet -c greetings "$uri" && mongoexport --quiet -c greetings "$uri"' mongo '{"text": "hello"}'`,
    ],
  ],
};
