import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import type { Confirming } from '../facts.ts';
import type { Notes } from '../state.ts';
import type { Living, World } from '../topology.ts';
import { confirmBy, confirmingOf, leaderAt } from './plan.ts';

const names = ['shop-2', 'shop-3', 'shop-4', 'shop-5'];

const subsets = ([first, ...others]: string[]): string[][] =>
  first === undefined ? [[]] : subsets(others).flatMap((some) => [some, [first, ...some]]);

/** Whether every set of standbys that the stored state allows for a failover includes one with the write. */
function findsAll({ count, names: followers }: Confirming, write: Confirming): boolean {
  if (count === 0) return true;
  if (write.count === 0) return false;
  const confirmers = subsets(write.names).filter(({ length }) => length === write.count);
  const heirs = subsets(followers).filter(({ length }) => length === followers.length - count + 1);
  return confirmers.every((some) => heirs.every((each) => each.some((name) => some.includes(name))));
}

test('a failover finds every acknowledged write, wherever a change of synchronous standbys is interrupted', () =>
  fc.assert(
    fc.property(
      fc.array(fc.record({ who: fc.subarray(names), steps: fc.nat(3) }), { maxLength: 12 }),
      (changes) => {
        const primary = { name: 'shop-1', pod: { ip: '10.0.0.1' }, claim: { uid: '1' } } as unknown as Living;
        let leader = leaderAt(primary, 1);
        let confirming: Confirming = { count: 0, names: [] };
        for (const { who, steps } of changes) {
          const notes = { leader } as Notes;
          const resource = { uid: '', resourceVersion: '' };
          const cluster = { name: 'shop', namespace: 'default', uid: '' };
          const world = { notes, resource, cluster, claims: [], servers: [], template: { members: 5 } };
          const said = { id: '', confirming };
          const planned = confirmBy(world as unknown as World, { ...primary, said } as Living, who, '');
          for (const { step, args } of planned.slice(0, steps)) {
            if (step === 'recordNotes') leader = (args as { notes: { leader: typeof leader } }).notes.leader;
            else confirming = (args as { confirming: Confirming }).confirming;
            assert.ok(findsAll(confirmingOf(leader), confirming), JSON.stringify({ leader, confirming }));
          }
        }
      },
    ),
  ));
