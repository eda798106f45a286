import assert from 'node:assert/strict';
import { connectorFor } from '../../../libs/engines/kafka/client/connection.ts';
import { brokersOf } from '../../../libs/engines/kafka/client/queries.ts';
import { partitionsFor, startLargeBroker } from '../../../libs/engines/kafka/testing/large-broker.ts';
import { backupDimensions } from './backups.ts';
import type { Dimension } from './dimension.ts';
import { memberDimensions } from './members.ts';
import { serverDimensions } from './servers.ts';

const partitions: Dimension = {
  name: 'Kafka partitions',
  size: 50_000,
  on: 'stand-in broker',
  async prepare(count, opened) {
    const { port } = opened.use(await startLargeBroker(partitionsFor(count)));
    async function poll(): Promise<number> {
      const fact = await connectorFor('127.0.0.1', AbortSignal.timeout(60_000), undefined)(port, brokersOf);
      assert.equal(fact.partitions.copies[1], count / 10);
      return JSON.stringify(fact).length;
    }
    for (let warm = 0; warm < 5; warm++) await poll();
    return { poll };
  },
};

export const dimensions: Dimension[] = [
  partitions,
  ...serverDimensions,
  ...backupDimensions,
  ...memberDimensions,
];
