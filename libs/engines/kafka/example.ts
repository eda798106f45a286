import type { Example } from '../../sdk/internal/plan.ts';
import { servers } from './local-programs.ts';

const login = [
  'security.protocol=SASL_SSL',
  'ssl.truststore.type=PEM',
  'ssl.truststore.location=/etc/kafka-tls/ca.crt',
  'sasl.mechanism=SCRAM-SHA-512',
  `'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="app" password="{{.data.password | base64decode}}";'`,
].join(' ');

const inPod = (program: string, rest: string) =>
  `kubectl exec -i example-kafka-1 -- /opt/kafka/bin/kafka-console-${program}.sh --bootstrap-server example-kafka-client:9096 --${program}.config /tmp/app.properties --topic greetings ${rest}`;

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
      'Log in as the user app, produce a message, and consume it:',
      `kubectl get secret example-kafka-app -o go-template="$(printf '%s\\n' ${login})" | kubectl exec -i example-kafka-1 -- sh -c 'cat >/tmp/app.properties'`,
      `echo hello | ${inPod('producer', '--producer-property acks=all')}`,
      inPod('consumer', '--from-beginning --max-messages 1'),
    ],
  ],
};
