import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { leaseAt } from '../../libs/kube/lease.ts';
import { createMemoryKube } from '../../libs/kube/memory-kube.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import { createTestLog } from '../../test/support/log.ts';
import { until } from '../../test/support/wait.ts';
import { campaign, type Term } from './election.ts';

/** The Lease as the chart makes it, and candidates whose way to the API or to their servers can be cut. */
function election(t: TestContext, durationMs = 400) {
  const kube = createMemoryKube();
  const metadata = { namespace: 'quorate', name: 'leader' };
  kube.put(resourceTypes.lease, { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata });
  const lease = leaseAt(kube, 'quorate/leader', durationMs);
  function candidate(holder: string, addresses: string[] = []) {
    const own = leaseAt(kube, 'quorate/leader', durationMs, addresses);
    const state = {
      isCutOff: false,
      isFit: true,
      reaches: true,
      lost: [] as string[],
      reads: 0,
      term: undefined as Term | undefined,
    };
    const read = async () => {
      state.reads++;
      if (state.isCutOff) throw new Error('no answer');
      return lease.read();
    };
    const write: typeof own.write = async (...given) => {
      if (state.isCutOff) throw new Error('no answer');
      return own.write(...given);
    };
    const isStandby = holder === 'standby';
    const given = { holder, isStandby, durationMs, log: createTestLog(), isFit: async () => state.isFit };
    const stand = async () => {
      const term = await campaign(
        {
          ...given,
          reaches: async (all) => state.reaches && all.some((each) => !state.lost.includes(each)),
          lease: { ...own, read, write },
          holdsAlone: holder !== 'workers',
          namesAddresses: addresses.length > 0,
        },
        t.signal,
      );
      assert.ok(term);
      t.after(() => term.lock.stop());
      state.term = term;
      return term;
    };
    return Object.assign(state, { stand });
  }
  return { kube, lease, candidate };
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

test('a term that lapses does not start the wait for the Lease again', async (t) => {
  const { lease, candidate } = election(t);
  const [main, standby] = [candidate('main'), candidate('standby')];
  async function lapse(who: typeof main, term: Term) {
    who.isFit = false;
    await until('the term has lapsed', () => term.lock.signal.aborted);
    await term.release();
    who.isFit = true;
    return (await lease.read())?.holder;
  }
  assert.equal(await lapse(main, await main.stand()), 'main');
  assert.equal(await lapse(standby, await standby.stand()), 'standby');
  standby.reads = 0;
  const resumed = await standby.stand();
  assert.equal(standby.reads, 1);

  await lease.want('main');
  assert.equal(await lapse(standby, resumed), '', 'a starved standby does not keep it from the main pods');
});

test('a standby takes the Lease at once when the main pod releases it, but not after its own release', async (t) => {
  const { candidate } = election(t, 4000);
  const [main, standby] = [candidate('main'), candidate('standby')];
  const first = await main.stand();
  const taking = standby.stand();
  await until('it has looked', () => standby.reads > 1);
  await first.release();
  standby.reads = 0;
  const second = await taking;
  assert.ok(standby.reads <= 1, `it looked ${standby.reads} times`);

  await second.release();
  Object.assign(standby, { reads: 0, term: undefined });
  standby.stand().catch(() => undefined);
  await until('it has looked', () => standby.reads > 1);
  assert.equal(standby.term, undefined);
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

test('a new worker joins although some members are unreachable for all', async (t) => {
  const { lease, candidate } = election(t, 4000);
  await lease.write(await lease.read(), 'workers', ['127.0.0.2:1']);
  const worker = Object.assign(candidate('workers'), { reaches: false });
  await worker.stand();
  assert.equal(worker.reads, 1);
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

test('a holder that is cut off from members hands over only to a standby that reaches them, until it does again', async (t) => {
  const { lease, candidate } = election(t, 4000);
  const [main, standby] = [candidate('main'), candidate('standby')];
  const hasLooked = (who: typeof main, reads = who.reads) =>
    until('it has looked', () => who.reads > reads + 1);
  const first = await main.stand();
  main.reaches = standby.reaches = false;
  const taking = standby.stand();
  const reconciles = setInterval(() => first.suspect(['127.0.0.2:1']), 100);
  t.after(() => clearInterval(reconciles));
  await until('the Lease is offered', async () => (await lease.read())?.unreachable.length === 1);
  await hasLooked(standby);
  assert.equal((await lease.read())?.isWanted, false);

  standby.reaches = true;
  await until('the standby asks for it', () => first.wanted.aborted);
  await first.release();
  const returning = main.stand();
  const second = await taking;
  await hasLooked(main);
  assert.partialDeepStrictEqual(await lease.read(), { holder: 'standby', isWanted: false });

  main.reaches = true;
  await until('it is asked back', () => second.wanted.aborted);
  await second.release();
  await returning;
  assert.deepEqual((await lease.read())?.unreachable, []);
});

test('if each reaches a cluster that the other does not, they take turns that are long enough for a failover', async (t) => {
  const durationMs = 1500;
  const { candidate } = election(t, durationMs);
  const main = Object.assign(candidate('main'), { lost: ['a:1', 'dead:1'] });
  const standby = Object.assign(candidate('standby'), { lost: ['b:1', 'dead:1'] });
  const reconciles = setInterval(() => {
    for (const { term, lost } of [main, standby]) for (const address of lost) term?.suspect([address]);
  }, 50);
  t.after(() => clearInterval(reconciles));
  let term = await main.stand();
  for (const [index, next] of [standby, main, standby].entries()) {
    const [taking, sinceMs] = [next.stand(), performance.now()];
    await until('the other asks for the Lease', () => term.wanted.aborted);
    assert.ok(index === 0 || performance.now() - sinceMs > 2 * durationMs);
    await term.release();
    term = await taking;
  }
});

for (const [what, lostAtFirst, lostLater, mostReads] of [
  ['whose node is lost', [], ['main:8080'], 8],
  ['that is only starved', [], [], undefined],
  ['that it could never reach', ['main:8080'], ['main:8080'], undefined],
] as const)
  test(`a standby waits ${mostReads ? 'half the' : 'the whole'} duration for a holder ${what}`, async (t) => {
    const durationMs = 2000;
    const { candidate } = election(t, durationMs);
    const [main, standby] = [candidate('main', ['main:8080']), candidate('standby')];
    const first = await main.stand();
    standby.lost = [...lostAtFirst];
    const taking = standby.stand();
    await until('it has looked', () => standby.reads > 1);
    const permit = await first.permit(t.signal);
    const stoppedMs = performance.now();
    Object.assign(main, { isCutOff: true });
    Object.assign(standby, { lost: [...lostLater], reads: 0 });
    await taking;
    assert.ok(permit.aborted, 'the holder has stopped acting');
    // A stall of this machine makes the wait longer, and the reads fewer.
    if (mostReads) assert.ok(standby.reads <= mostReads, `it looked ${standby.reads} times`);
    else assert.ok(first.lock.signal.aborted && performance.now() - stoppedMs > 0.6 * durationMs);
  });

test('a holder whose renewals are late does not act, and goes on after the next one', async (t) => {
  const main = election(t, 8000).candidate('main', ['main:8080']);
  const term = await main.stand();
  const permit = await term.permit(t.signal);
  main.isCutOff = true;
  await until('its reconciles are aborted', () => permit.aborted);
  const next = term.permit(t.signal);
  assert.equal(await Promise.race([next, nextTurn('waits')]), 'waits');
  main.isCutOff = false;
  assert.equal((await next).aborted, term.lock.signal.aborted);
});

test('the addresses of a renewal do not count for that of an earlier release', async (t) => {
  const { kube, lease, candidate } = election(t);
  (await candidate('workers', ['worker:8080']).stand()).lock.stop();
  assert.deepEqual((await lease.read())?.holderAddresses, ['worker:8080']);
  await kube.patch(resourceTypes.lease, 'quorate', 'leader', {
    spec: { renewTime: '2027-01-01T00:00:00.000000Z' },
  });
  assert.deepEqual((await lease.read())?.holderAddresses, []);
});
