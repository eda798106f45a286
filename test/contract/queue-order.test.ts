import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import type { Urgency } from '../../libs/queue/order.ts';
import type { TaskHandler } from '../../libs/queue/run.ts';
import { redisCommand, startRedis } from '../support/servers.ts';
import { until } from '../support/wait.ts';
import { idle, type TestQueue, withQueue } from './queue-setup.ts';

const redis = await startRedis();
after(() => redis.stop());

const blocker = 'etcd/other/blocker';
const namesOf = ({ runs }: TestQueue) => runs.map(({ key }) => key.replace('etcd/', ''));

/** The keys in the order in which one slot runs them, once all that `fill` has queued are waiting. */
async function orderOf(fill: (wake: (key: string, urgency?: Urgency) => Promise<void>) => Promise<void>) {
  const filled = Promise.withResolvers<void>();
  let order: string[] = [];
  const handler: TaskHandler = async () => filled.promise.then(() => ({}));
  const body = async (queue: TestQueue) => {
    await queue.tasks.wake(blocker, { eventId: '1' });
    await until('the slot is taken', () => queue.runs.length === 1);
    await fill((key, urgency) => queue.tasks.wake(`etcd/${key}`, { eventId: '1' }, urgency));
    filled.resolve();
    await idle(queue.tasks);
    assert.equal(await redisCommand(redis, `KEYS quorate-*:${queue.kube}*`), '*0\r\n');
    order = namesOf(queue).slice(1);
  };
  await withQueue(redis, body, handler, { concurrency: 1 });
  return order;
}

describe('the order of the queue', { concurrency: 3 }, () => {
  test('a change overtakes routine work, also if its key was waiting already', async () => {
    const order = await orderOf(async (wake) => {
      for (const key of ['a/1', 'a/2', 'a/3']) await wake(key, 'routine');
      await wake('a/4', 'change');
      await wake('a/3', 'change');
      await wake('a/4', 'routine');
    });
    assert.deepEqual(order, ['a/4', 'a/3', 'a/1', 'a/2']);
  });

  test('namespaces take turns, however many tasks one of them has', async () => {
    const order = await orderOf(async (wake) => {
      for (let index = 0; index < 200; index++) await wake(`flood/${index}`);
      for (const key of ['b/1', 'b/2', 'c/1']) await wake(key);
    });
    assert.deepEqual(order.slice(0, 6).toSorted(), ['b/1', 'b/2', 'c/1', 'flood/0', 'flood/1', 'flood/2']);
    const flood = order.filter((key) => key.startsWith('flood/'));
    assert.deepEqual(
      flood,
      Array.from({ length: 200 }, (_, index) => `flood/${index}`),
    );
  });

  test('failovers and repairs start although every slot is taken, and other work waits', async () => {
    const ended = Promise.withResolvers<void>();
    const body = async (queue: TestQueue) => {
      await queue.tasks.wake(blocker, { eventId: '1' });
      await until('the slot is taken', () => queue.runs.length === 1);
      await queue.tasks.wake('etcd/a/edited', { eventId: '1' });
      for (const name of [1, 2]) await queue.tasks.wake(`etcd/a/repair-${name}`, { eventId: '1' }, 'repair');
      await until('one repair runs', () => queue.runs.length === 2);
      for (const name of [1, 2, 3]) await queue.tasks.wake(`etcd/a/${name}`, { eventId: '1' }, 'failover');
      await until('three more run', () => queue.runs.length === 5);
      await queue.tasks.wake('etcd/a/one-too-many', { eventId: '1' }, 'failover');
      await until('it has waited', async () => (await queue.tasks.backlog()).oldestMs > 2000);
      assert.deepEqual(namesOf(queue).slice(1), ['a/repair-1', 'a/1', 'a/2', 'a/3']);
      assert.deepEqual((await queue.tasks.backlog()).waiting, {
        failover: 1,
        repair: 1,
        change: 1,
        routine: 0,
      });
      ended.resolve();
      await idle(queue.tasks);
    };
    await withQueue(redis, body, async () => ended.promise.then(() => ({})), { concurrency: 1 });
  });

  test("one namespace's endless failovers stop neither its own routine work nor another's", async () => {
    const isBroken = (key: string) => key.startsWith('etcd/broken/down');
    const handler: TaskHandler = async ({ key }, _signal, leave) => {
      leave({ urgency: isBroken(key) ? 'failover' : 'routine' });
      return isBroken(key) ? { requeueAfterMs: 0 } : {};
    };
    const body = async (queue: TestQueue) => {
      const down = Array.from({ length: 300 }, (_, index) => `etcd/broken/down-${index}`);
      await Promise.all(down.map((key) => queue.tasks.wake(key, { eventId: '1' }, 'failover')));
      await queue.tasks.wake('etcd/broken/timed', { eventId: '1' }, 'routine');
      await queue.tasks.wake('etcd/other/edited', { eventId: '1' });
      const startedBefore = queue.runs.length;
      const others = () => queue.runs.filter(({ key }) => !isBroken(key));
      await until('both have run', () => others().length === 2);
      assert.ok(queue.runs.indexOf(others()[1] ?? assert.fail()) <= startedBefore + 30);
    };
    await withQueue(redis, body, handler, { concurrency: 1 });
  });

  for (const [what, left, expected] of [
    ['has found a repair', 'repair', 'repair'],
    ['has found nothing to do', 'routine', 'routine'],
    ['could not tell', undefined, 'failover'],
  ] as const)
    test(`after a failover's run that ${what} and then fails, the next is ${expected}, and gets the memo`, async () => {
      const [queued, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
      const handler: TaskHandler = async ({ key, failures }, _signal, leave) => {
        if (key !== 'etcd/a/x' || failures > 0) return ended.promise.then(() => ({}));
        await queued.promise;
        leave({ urgency: left, memo: { silentMs: 1500 } });
        throw new Error('a step has failed');
      };
      const body = async (queue: TestQueue) => {
        await queue.tasks.wake('etcd/a/x', { eventId: '1' }, 'failover');
        await until('it runs', () => queue.runs.length === 1);
        // These take the extra slots, and then the one that becomes free.
        for (const name of [1, 2, 3, 4, 5])
          await queue.tasks.wake(`etcd/b/${name}`, { eventId: '1' }, 'failover');
        await until('the extra slots are taken', () => queue.runs.length === 5);
        queued.resolve();
        await until(
          'its retry waits',
          async () => queue.runs.length === 6 && (await queue.tasks.backlog()).waiting[expected] === 1,
        );
        ended.resolve();
        await idle(queue.tasks);
        assert.deepEqual(queue.runs.at(-1)?.memo?.value, { silentMs: 1500 });
      };
      await withQueue(redis, body, handler, { concurrency: 1 });
    });

  test('a trigger that arrives during a run has its urgency afterwards', async () => {
    const [first, rest] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const handler: TaskHandler = async ({ key }) => (key === blocker ? first : rest).promise.then(() => ({}));
    const body = async (queue: TestQueue) => {
      await queue.tasks.wake(blocker, { eventId: '1' }, 'routine');
      await until('it runs', () => queue.runs.length === 1);
      for (const name of [1, 2]) await queue.tasks.wake(`etcd/a/${name}`, { eventId: '1' }, 'routine');
      await queue.tasks.wake(blocker, { eventId: '2' });
      first.resolve();
      await until('it waits as a change', async () => (await queue.tasks.backlog()).waiting.change === 1);
      rest.resolve();
      await idle(queue.tasks);
      assert.deepEqual(namesOf(queue), ['other/blocker', 'a/1', 'other/blocker', 'a/2']);
    };
    await withQueue(redis, body, handler, { concurrency: 1 });
  });
});
