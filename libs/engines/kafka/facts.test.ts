import assert from 'node:assert/strict';
import { test } from 'node:test';
import { minIsrOf } from './config.ts';
import { type Partition, partitionsFact } from './facts.ts';
import { nextMoves } from './reassignment.ts';
import { votersFor } from './situations/scaling.ts';

const partition = (topic: string, copies: number[], inSync: number[], leader = inSync[0]): Partition => ({
  topic,
  index: 0,
  leader,
  copies,
  wanted: copies,
  inSync,
});

test('a partition whose replicas are lost does not block the others', () => {
  const partitions = [partition('kept', [1, 2, 4], [1, 2]), partition('lost', [4], [], undefined)];
  const fact = partitionsFact(partitions, [1, 2, 3], () => 2);
  assert.deepEqual(fact.copies, { 1: 1, 2: 1, 4: 1 });
  assert.deepEqual([fact.leaderless, fact.firstLeaderless, fact.moving], [1, 'lost-0', 0]);
  const moves = nextMoves(partitions, [1, 2, 3]);
  assert.deepEqual(
    moves.map(({ topic, after }) => [topic, after]),
    [['kept', [1, 2, 3]]],
  );
});

test('a replicated partition without a leader takes no writes, whatever its ISR lists', () => {
  const leaderless = { ...partition('a', [4, 5, 6], [4, 5, 6]), leader: undefined };
  assert.equal(partitionsFact([leaderless], [7, 8], () => 2).unwritable, 1);
});

test('the number of voters maximizes fault tolerance', () => {
  assert.deepEqual([1, 2, 3, 4, 5, 6, 50].map(votersFor), [1, 2, 3, 3, 5, 5, 5]);
});

test('min.insync.replicas defaults to the replication factor minus one', () => {
  assert.deepEqual(
    [1, 2, 3, 9].map((members) => minIsrOf(undefined, members)),
    [1, 1, 2, 2],
  );
  assert.equal(minIsrOf({ 'min.insync.replicas': 1 }, 3), 1);
});

test('a reassignment that only adds replicas counts as running, so it keeps its throttle', () => {
  const growing = { topic: 'a', index: 0, leader: 1, copies: [1, 2], wanted: [1, 2], inSync: [1] };
  assert.equal(partitionsFact([{ ...growing, isReassigned: true }, growing], [1, 2], () => 1).moving, 1);
});
