import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connectorFor } from './client/connection.ts';
import { partitionsOf, reportsPartitions } from './client/queries.ts';
import { nextMoves } from './reassignment.ts';
import { partitionsFor, startLargeBroker, zones } from './testing/large-broker.ts';

const brokers = Object.keys(zones).map(Number);

test('the balance check reads each partition a few times, however many there are', () => {
  for (const [members, moves] of [
    [brokers, 0],
    [brokers.slice(1), 50],
    [[...brokers, 51], 50],
  ] as const) {
    let reads = 0;
    const counted = partitionsFor(10_000).map(({ wanted, ...rest }) => ({
      ...rest,
      get wanted() {
        reads++;
        return wanted;
      },
    }));
    assert.equal(nextMoves(counted, [...members], { ...zones, 51: 'b' }).length, moves);
    assert.ok(reads < 20 * counted.length, `${reads} reads`);
  }
});

test('metadata is read whole, with leaderless partitions, and only from the first brokers', async ({
  signal,
}) => {
  const partitions = partitionsFor(5000).map((each) =>
    each.index === 3 ? { ...each, leader: undefined, inSync: [] } : each,
  );
  await using broker = await startLargeBroker(partitions);
  const at = connectorFor('127.0.0.1', signal, undefined);
  assert.deepEqual(await at(broker.port, partitionsOf), { partitions, brokers, zones });
  await using empty = await startLargeBroker([]);
  const reports = (member: string) => at(empty.port, (...on) => reportsPartitions(...on, member));
  assert.deepEqual([await reports('events-3'), await reports('events-4')], [true, false]);
});
