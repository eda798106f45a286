import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { leaseAt } from '../../libs/kube/lease.ts';
import { createMemoryKube } from '../../libs/kube/memory-kube.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import { createTestLog } from '../../test/support/log.ts';
import { until } from '../../test/support/wait.ts';
import { campaign, type Term } from './election.ts';

const durationMs = 400;

/** The Lease as the chart makes it, and candidates whose way to the API or to their servers can be cut. */
function election(t: TestContext) {
  const kube = createMemoryKube();
  const metadata = { namespace: 'quorate', name: 'leader' };
  kube.put(resourceTypes.lease, { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata });
  const lease = leaseAt(kube, 'quorate/leader', durationMs);
  function candidate(holder: string) {
    const state = { isCutOff: false, isFit: true, reads: 0, term: undefined as Term | undefined };
    const read = async () => {
      state.reads++;
      if (state.isCutOff) throw new Error('no answer');
      return lease.read();
    };
    const isStandby = holder === 'standby';
    const given = { holder, isStandby, durationMs, log: createTestLog(), isFit: async () => state.isFit };
    const stand = async () => {
      const term = await campaign({ ...given, lease: { ...lease, read } }, t.signal);
      assert.ok(term);
      t.after(() => term.lock.stop());
      state.term = term;
      return term;
    };
    return Object.assign(state, { stand });
  }
  return { kube, candidate };
}

for (const [what, fault] of [
  ['is cut off', { isCutOff: true }],
  ['has lost its NATS or Redis', { isFit: false }],
] as const)
  test(`the holder ${what}: it has stopped when the standby begins, and gets the Lease back on request`, async (t) => {
    const { candidate } = election(t);
    const [main, standby] = [candidate('main'), candidate('standby')];
    const first = await main.stand();
    Object.assign(main, fault);
    const second = await standby.stand();
    assert.throws(() => first.lock.check());
    assert.ok(second.isNew);

    Object.assign(main, { isCutOff: false, isFit: true });
    const returning = main.stand();
    await until('it is asked back', () => second.wanted.aborted || second.lock.signal.aborted);
    await second.release();
    assert.ok((await returning).isNew);
    assert.throws(() => second.lock.check());
  });

test('a standby leaves a Lease alone that was never held: an earlier release may still be running', async (t) => {
  const standby = election(t).candidate('standby');
  standby.stand().catch(() => undefined);
  await until('twice its duration has passed', () => standby.reads > 20);
  assert.equal(standby.term, undefined);
});

test('workers hold it together', async (t) => {
  const { candidate } = election(t);
  const [one, other] = [await candidate('workers').stand(), await candidate('workers').stand()];
  assert.deepEqual([one.isNew, other.isNew], [true, false]);
});

test('a deleted Lease is taken only when its holder has stopped', async (t) => {
  const { kube, candidate } = election(t);
  const main = candidate('main');
  const first = await main.stand();
  main.isCutOff = true;
  kube.remove(resourceTypes.lease, kube.kept(resourceTypes.lease)[0] ?? assert.fail());
  await candidate('another').stand();
  assert.throws(() => first.lock.check());
});
