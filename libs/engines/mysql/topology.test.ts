import assert from 'node:assert/strict';
import { test } from 'node:test';
import { groupOf, namesOf } from './topology.ts';

test('an expelled member that still calls itself the primary is not in the group', () => {
  const seeing = (primary: number, ...numbers: number[]) => ({
    ok: true,
    value: {
      state: 'online',
      group: numbers.map((n) => ({
        name: `db-${n}`,
        isHeard: true,
        isOnline: true,
        isPrimary: n === primary,
      })),
    },
  });
  const stale = seeing(1, 1, 2, 3);
  for (const [members, expected] of [
    [{ 'db-1': stale, 'db-2': seeing(2, 2, 3), 'db-3': seeing(2, 2, 3) }, 'db-2, db-3'],
    [{ 'db-1': stale, 'db-2': seeing(2, 2, 3), 'db-3': { ok: false } }, 'db-2'],
  ] as const) {
    const pods = [1, 2, 3].map((number) => ({ name: `db-${number}`, number }));
    const world = { facts: { members }, cluster: { name: 'db' }, pods, claims: [] };
    const { group, primary } = groupOf(world as unknown as Parameters<typeof groupOf>[0]);
    assert.deepEqual([namesOf(group), primary?.name], [expected, 'db-2']);
  }
});
