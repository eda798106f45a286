import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LostNode, NodeFact, RedisFacts } from './facts.ts';
import { ringOf } from './topology.ts';

test('a node that knows a lost primary only from gossip does not mask the loss of its slots', () => {
  const id = 'a'.repeat(40);
  const lost: LostNode = {
    id,
    name: 'cache-2',
    ip: '',
    isFailed: true,
    of: null,
    slots: [[0, 5000]],
  };
  const nodeWith = (own: string, known: LostNode): NodeFact => ({
    id: own.repeat(40),
    version: '7.0.15',
    isWhole: false,
    of: null,
    isLinked: false,
    isElectable: false,
    follows: null,
    slots: [],
    moving: [],
    reaches: [],
    lost: [known],
  });
  const report = {
    'cache-1': nodeWith('b', { ...lost, name: 'aaaaaaaaaa', slots: [] }),
    'cache-3': nodeWith('c', lost),
  };
  const members = Object.fromEntries(
    Object.entries(report).map(([name, value]) => [name, { ok: true, value }]),
  );
  const pods = Object.keys(report).map((name) => ({ name }));
  const seen = { facts: { members } as unknown as RedisFacts, cluster: { name: 'cache' }, pods, claims: [] };
  const { shards } = ringOf(seen as unknown as Parameters<typeof ringOf>[0]);
  assert.deepEqual(
    shards.map(({ primary }) => [primary.name, primary.slots]),
    [['cache-2', [[0, 5000]]]],
  );
});
