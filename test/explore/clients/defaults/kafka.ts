import { randomUUID } from 'node:crypto';
import { type BaseOptions, Consumer, ProduceAcks, Producer } from '@platformatic/kafka';
import { partitions, topic } from '../drivers/kafka.ts';
import { loginOf } from '../drivers/support/login.ts';
import { ignore } from '../drivers/support/scope.ts';
import type { StartClient } from './client.ts';

export const start: StartClient = (binding, options) => {
  const { host, port, auth, tls } = loginOf(binding);
  const config: BaseOptions = {
    ...{ clientId: 'defaults', bootstrapBrokers: [{ host, port }], ...options },
    ...(tls && { tls }),
    ...(auth && { sasl: { mechanism: 'SCRAM-SHA-512', ...auth } }),
  };
  const producer = new Producer(config).on('error', ignore);
  return {
    write: (lane) =>
      producer.send({
        messages: [{ topic, partition: lane % partitions, value: Buffer.from('x') }],
        acks: ProduceAcks.ALL,
      }),
    async wait(onHeard) {
      const consumer = new Consumer({ ...config, groupId: randomUUID() }).on('error', ignore);
      try {
        for await (const _ of await consumer.consume({ topics: [topic], autocommit: false })) onHeard();
      } finally {
        consumer.close(true, ignore);
      }
    },
  };
};
