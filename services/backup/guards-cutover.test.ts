import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { set, withheld } from '../../libs/reconciler/testing/guards.ts';
import { runSource } from './source.ts';

/** A standby's source as it is seen before the comparison, after it, and after the handover. */
function drained() {
  const look = { isCaughtUp: true, position: '1' };
  return {
    isStandby: true,
    before: { ...look },
    after: { ...look },
    last: { ...look },
    differences: [] as string[],
    refusal: undefined,
  };
}

/** Whether the pod's first round of the phase Draining ends it. */
async function ends({
  isStandby,
  before,
  after,
  last,
  differences,
  refusal,
}: ReturnType<typeof drained>): Promise<boolean> {
  const looks = [before, after];
  const session = {
    follow: async () => looks.shift() ?? last,
    compare: async () => differences,
    claim: async () => refusal,
  };
  // The pod ends at its first pause, and each time limit has passed when it is checked.
  const link = { isStandby, signal: AbortSignal.abort(), order: () => ({ phase: 'Draining', sinceMs: 1 }) };
  let [nowMs, hasEnded] = [0, false];
  const clock = mock.method(Date, 'now', () => (nowMs += 100_000));
  const running = runSource({
    driver: { open: () => session as never },
    link: link as never,
    report(report) {
      hasEnded = report.isDone === true;
    },
  });
  await assert.rejects(
    running.finally(() => clock.mock.restore()),
    { name: 'AbortError' },
  );
  return hasEnded;
}

const upstream = (heartbeat: string, more: object = {}): object => ({
  upstreams: [{ name: 'channel', heartbeat, isApplied: true, ...more }],
});

withheld('the end of draining', drained, ends, {
  'the source is not demoted': (it) => set(it.before, { isSourceWritable: true }),
  'the clients of a migration may still write': (it) => set(it, { isStandby: false }),
  'the copy lags': (it) => set(it.before, { isCaughtUp: false }),
  'replication is broken': (it) => set(it.before, { problem: 'a conflict' }),
  'the last comparison finds a difference': (it) => it.differences.push('a row'),
  'the source was written to during the comparison': (it) => set(it.before, { position: '0' }),
  'the source has become writable again': (it) => set(it.after, { isSourceWritable: true }),
  'the source does not hand over': (it) => set(it, { refusal: 'another standby has the token' }),
  'the source was written to before the handover': (it) => set(it.last, { position: '2' }),
});

function ofReplica(): ReturnType<typeof drained> {
  const it = drained();
  set(it.before, upstream('1'));
  set(it.after, upstream('2'));
  return it;
}

withheld('the end of draining a replica', ofReplica, ends, {
  'its own replication has stopped': (it) => set(it.before, upstream('1', { problem: 'has stopped' })),
  'it gets no new heartbeat': (it) => set(it.after, upstream('1')),
  'it has not applied all that it has received': (it) => set(it.after, upstream('2', { isApplied: false })),
});
