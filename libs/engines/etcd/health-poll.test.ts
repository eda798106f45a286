import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { engine as etcd } from './index.ts';
import { healthy, type WorldFixture, worldOf } from './testing/world.ts';

const answersIn = (fixture: WorldFixture) => etcd.look?.answers(worldOf(fixture).facts);

describe('the health poll baseline of etcd', () => {
  test("has each member's address and status in a healthy cluster", () => {
    const { facts } = worldOf({ members: healthy(1, 2, 3) });
    const answers = etcd.look?.answers(facts);
    assert.deepEqual(Object.keys(answers ?? {}), ['example-1', 'example-2', 'example-3']);
    assert.match(answers?.['example-2']?.address ?? '', /^[\d.]+:2379$/);
    assert.equal(answers?.['example-2']?.answer, facts.members['example-2']);
  });

  const doubtful: Record<string, WorldFixture> = {
    'a member does not respond': { members: [...healthy(1, 2), { number: 3, silent: true }] },
    'no member reaches quorum': { members: healthy(1, 2, 3), quorum: false },
    'a pod is terminating': { members: [...healthy(1, 2), { number: 3, pod: 'deleting' }] },
    // The cause may be its node, which triggers no event.
    'a pod is not ready': { members: [...healthy(1, 2), { number: 3, podFact: { ready: false } }] },
    'a pod has no address': { members: [...healthy(1, 2), { number: 3, podFact: { ip: null } }] },
    'there are no members to poll': { size: 1, members: [] },
    'pods could not be read': { members: healthy(1), facts: () => ({ pods: { ok: false, error: 'gone' } }) },
    'PVCs could not be read': { members: healthy(1), facts: () => ({ claims: { ok: false, error: '429' } }) },
    'services could not be read': {
      members: healthy(1),
      facts: () => ({ services: { ok: false, error: '429' } }),
    },
    'PDBs could not be read': {
      members: healthy(1),
      facts: () => ({ budgets: { ok: false, error: '429' } }),
    },
  };
  for (const [why, fixture] of Object.entries(doubtful)) {
    test(`is absent if ${why}`, () => assert.equal(answersIn(fixture), undefined));
  }
});
