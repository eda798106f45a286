import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { holdLock, type RenewResult } from './lock.ts';

/**
 * Steps through time on a mocked clock; `performance.now()` stands in for it. It begins at a whole millisecond:
 * from a fraction, sums of floating point may come out a hair before the time at which something is due.
 */
function atTime(t: TestContext) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const startMs = Math.ceil(performance.now());
  let nowMs = startMs;
  const real = performance.now.bind(performance);
  performance.now = () => nowMs;
  return {
    startMs,
    /** Only the clock goes on, as for a process that stands still. */
    freeze(ms: number) {
      nowMs += ms;
    },
    async pass(ms: number) {
      for (let step = 0; step < ms; step++) {
        await Promise.resolve();
        nowMs++;
        t.mock.timers.tick(1);
      }
    },
    restore() {
      performance.now = real;
    },
  };
}

const unanswered = () => new Promise<RenewResult>(() => {});

test('without a renewal the signal is aborted at three quarters of the duration', async (t) => {
  const time = atTime(t);
  const lock = holdLock(1000, time.startMs, unanswered);
  await time.pass(749);
  lock.check();
  assert.equal(lock.signal.aborted, false);
  await time.pass(1);
  assert.equal(lock.signal.aborted, true);
  assert.throws(() => lock.check(), /not renewed/);
  time.restore();
});

test('a renewal counts from when it was sent, and no other is sent while it is on its way', async (t) => {
  const time = atTime(t);
  const answer = Promise.withResolvers<RenewResult>();
  const renew = t.mock.fn(unanswered, () => answer.promise, { times: 1 });
  const lock = holdLock(1000, time.startMs, renew);
  await time.pass(600);
  assert.equal(renew.mock.callCount(), 1);
  answer.resolve('renewed');
  await time.pass(399);
  assert.equal(lock.signal.aborted, false);
  await time.pass(1);
  assert.equal(lock.signal.aborted, true);
  time.restore();
});

test('a renewal that fails is tried again, and the lock holds', async (t) => {
  const time = atTime(t);
  let count = 0;
  const lock = holdLock(1000, time.startMs, async () => (count++ % 2 === 0 ? 'unknown' : 'renewed'));
  await time.pass(5000);
  lock.check();
  time.restore();
});

test('a lock that was taken long before its run begins is renewed at once', async (t) => {
  const time = atTime(t);
  const lock = holdLock(1000, time.startMs - 600, async () => 'renewed');
  await time.pass(2000);
  lock.check();
  time.restore();
});

test('a frozen process notices the expiry before its timer fires', (t) => {
  const time = atTime(t);
  const lock = holdLock(1000, time.startMs, unanswered);
  time.freeze(5000);
  assert.equal(lock.signal.aborted, false);
  assert.throws(() => lock.check(), /not renewed/);
  assert.equal(lock.signal.aborted, true);
  time.restore();
});

test('a lost lock aborts at the next renewal; a stopped one is not renewed, and never aborts', async (t) => {
  const time = atTime(t);
  const lost = holdLock(1000, time.startMs, async () => 'lost');
  const renew = t.mock.fn(unanswered);
  const stopped = holdLock(1000, time.startMs, renew);
  stopped.stop();
  await time.pass(251);
  assert.throws(() => lost.check(), /lost/);
  await time.pass(5000);
  assert.deepEqual([stopped.signal.aborted, renew.mock.callCount()], [false, 0]);
  time.restore();
});
