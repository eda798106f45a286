import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { SyncStandbys } from '../facts.ts';
import type { State } from '../state.ts';
import type { Responding, World } from '../topology.ts';
import { leaderAt, setSyncStandbys, syncStandbysOf } from './plan.ts';

const names = ['shop-2', 'shop-3', 'shop-4', 'shop-5'];

const subsets = ([first, ...others]: string[]): string[][] =>
  first === undefined ? [[]] : subsets(others).flatMap((some) => [some, [first, ...some]]);

/** Whether every set of standbys that the stored state allows for a failover includes one with the write. */
function findsAll({ count, names: followers }: SyncStandbys, write: SyncStandbys): boolean {
  if (count === 0) return true;
  if (write.count === 0) return false;
  const confirmers = subsets(write.names).filter(({ length }) => length === write.count);
  const candidates = subsets(followers).filter(({ length }) => length === followers.length - count + 1);
  return confirmers.every((some) => candidates.every((each) => each.some((name) => some.includes(name))));
}

test('a failover finds every acknowledged write, wherever a change of synchronous standbys is interrupted', () =>
  fc.assert(
    fc.property(
      fc.array(fc.record({ who: fc.subarray(names), steps: fc.nat(3) }), { maxLength: 12 }),
      (changes) => {
        const primary = {
          name: 'shop-1',
          pod: { ip: '10.0.0.1' },
          claim: { uid: '1' },
        } as unknown as Responding;
        let leader = leaderAt(primary, 1);
        let confirming: SyncStandbys = { count: 0, names: [] };
        for (const { who, steps } of changes) {
          const notes = { leader } as State;
          const resource = { uid: '', resourceVersion: '' };
          const cluster = { name: 'shop', namespace: 'default', uid: '' };
          const world = {
            notes,
            resource,
            cluster,
            spec: {},
            claims: [],
            servers: [],
            template: { members: 5 },
          };
          const report = { id: '', confirming };
          const planned = setSyncStandbys(
            world as unknown as World,
            { ...primary, report } as Responding,
            who,
            '',
          );
          for (const { step, args } of planned.slice(0, steps)) {
            if (step === 'recordNotes') leader = (args as { notes: { leader: typeof leader } }).notes.leader;
            else confirming = (args as { confirming: SyncStandbys }).confirming;
            assert.ok(findsAll(syncStandbysOf(leader), confirming), JSON.stringify({ leader, confirming }));
          }
        }
      },
    ),
  ));
