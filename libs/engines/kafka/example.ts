import type { Example } from '../../sdk/internal/plan.ts';
import { servers } from './local-programs.ts';

const inPod = (program: string, rest: string) =>
  `kubectl exec -i example-kafka-1 -- /opt/kafka/bin/kafka-console-${program}.sh --bootstrap-server example-kafka-client:9092 --topic greetings ${rest}`;

export const example: Example = {
  file: 'kafka.yaml',
  servers,
  required: { users: [], tls: {} },
  sizes: { pod: { resources: { requests: { cpu: '500m', memory: '2Gi' }, limits: { memory: '2Gi' } } } },
  tries: [
    [
      'Inspect the cluster; describe shows what Quorate did and why:',
      'kubectl get kafkas,pods && kubectl describe kafka example-kafka',
    ],
    [
      'Scale out to four members, and watch the partitions rebalance:',
      'kubectl scale kafka example-kafka --replicas=4',
    ],
    [
      'Produce a message, and consume it:',
      `echo hello | ${inPod('producer', '--producer-property acks=all')}`,
      inPod('consumer', '--from-beginning --max-messages 1'),
    ],
  ],
};
