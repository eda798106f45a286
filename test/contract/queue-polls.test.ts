import assert from 'node:assert/strict';
import { once } from 'node:events';
import { after, describe, test } from 'node:test';
import type { PollHandler, PollResult } from '../../libs/queue/health-polls.ts';
import type { TaskHandler } from '../../libs/queue/run.ts';
import { redisCommand, startRedis } from '../support/servers.ts';
import { until } from '../support/wait.ts';
import { idle, type TestQueue, withQueue } from './queue-setup.ts';

const redis = await startRedis();
after(() => redis.stop());

const key = 'etcd/a/x';
const hourMs = 3_600_000;

/** The event `rest` starts an hour of health polls. Other runs schedule nothing. */
const resting =
  (everyMs: number): TaskHandler =>
  async ({ key: own, wokenBy }) =>
    wokenBy[0]?.eventId === 'rest' ? { requeueAfterMs: hourMs, look: { everyMs, note: { of: own } } } : {};

const wokenBy = ({ runs }: TestQueue) => runs.map((run) => run.wokenBy[0]?.eventId);

describe('looks', { concurrency: true }, () => {
  const findings: [what: string, found: () => PollResult, eventId: string | undefined][] = [
    ['finds a change', () => ({ eventId: 'look/b' }), 'look/b'],
    ['cannot tell', () => 'unknown', undefined],
    ['fails', () => assert.fail('broken'), undefined],
  ];
  for (const [what, found, eventId] of findings)
    test(`get the note and cause no run until one ${what}; nothing is left of them after that run`, async () => {
      const notes: unknown[] = [];
      const look: PollHandler = async (_key, note) => (notes.push(note) === 3 ? found() : 'same');
      const body = async (queue: TestQueue) => {
        await queue.tasks.wake(key, { eventId: 'rest' });
        await until('it ran again', () => queue.runs.length === 2);
        await idle(queue.tasks);
        assert.deepEqual(wokenBy(queue), ['rest', eventId]);
        assert.deepEqual(notes.slice(0, 3), Array(3).fill({ of: key }));
        assert.equal(await redisCommand(redis, `KEYS quorate-*:${queue.kube}*`), '*0\r\n');
      };
      await withQueue(redis, body, resting(100), { look });
    });

  test('that hang occupy their slots, block no run, count as waiting, and continue in the next worker', async () => {
    const kube = `hanging-${redis.port}`;
    const keys = Array.from({ length: 11 }, (_, index) => `etcd/a/${index}`);
    const hanging: string[] = [];
    const hang: PollHandler = async (own, _note, signal) => {
      hanging.push(own);
      await once(signal, 'abort');
      throw signal.reason;
    };
    const first = async (queue: TestQueue) => {
      for (const each of keys) await queue.tasks.wake(each, { eventId: 'rest' });
      await until('all rest', async () => (await queue.tasks.counts()).delayed === keys.length);
      await until('the places are taken', () => hanging.length >= 10);
      await queue.tasks.wake(key, { eventId: '1' });
      await until('another key runs', () => queue.runs.length === keys.length + 1);
      await until('one waits', async () => (await queue.tasks.longestWaitMs()) > 500);
      assert.equal(hanging.length, 10);
    };
    await withQueue(redis, first, resting(100), { kube, look: hang, concurrency: 1 });

    const seen = new Set<string>();
    const look: PollHandler = async (own) => seen.add(own) && 'same';
    const next = async ({ runs }: TestQueue) => {
      await until('all are looked at', () => seen.size === keys.length);
      assert.deepEqual(runs, []);
    };
    await withQueue(redis, next, resting(100), { kube, look });
  });

  test('stay with the worker of the last run, which has the credentials, until it stops', async () => {
    const kube = `own-${redis.port}`;
    const keys = Array.from({ length: 20 }, (_, index) => `etcd/a/${index}`);
    const polled = { first: [] as string[], second: [] as string[] };
    const optionsOf = (name: keyof typeof polled) => {
      const look: PollHandler = async (own) => (polled[name].push(own) ? 'same' : 'unknown');
      return { kube, look, lockDurationMs: 120_000 };
    };
    const body = async (first: TestQueue) => {
      for (const each of keys) await first.tasks.wake(each, { eventId: 'rest' });
      await until('all rest', async () => (await first.worker.polledCount()) === keys.length);
      const beside = async (second: TestQueue) => {
        const before = polled.first.length;
        await until('each was polled often', () => polled.first.length > before + 25 * keys.length);
        assert.deepEqual(polled.second, []);
        await first.worker.close();
        await until('the second polls all', async () => (await second.worker.polledCount()) === keys.length);
        assert.deepEqual(second.runs, []);
      };
      await withQueue(redis, beside, resting(100), optionsOf('second'));
    };
    await withQueue(redis, body, resting(100), optionsOf('first'));
  });

  test('of a worker that has fallen silent go to another', async () => {
    const kube = `silent-${redis.port}`;
    await redisCommand(redis, `HSET quorate-notes:${kube} ${key} "100 null"`);
    await redisCommand(redis, `HSET quorate-looks:${kube}:owners ${key} dead`);
    await redisCommand(redis, `ZADD quorate-looks:${kube}:of:dead ${Date.now()} ${key}`);
    await redisCommand(redis, `ZADD quorate-looks:${kube}:workers ${Date.now()} dead`);
    const body = async (queue: TestQueue) => {
      await until('its poll has found a change', () => queue.runs.length === 1);
      await idle(queue.tasks);
      assert.equal(await redisCommand(redis, `KEYS quorate-*:${kube}*`), '*0\r\n');
    };
    await withQueue(redis, body, undefined, {
      kube,
      look: async () => ({ eventId: 'look/a' }),
      lockDurationMs: 2000,
    });
  });

  test('are batched with a due one once half of their interval has passed, and not before', async () => {
    const kube = `along-${redis.port}`;
    const nowMs = Date.now();
    const dueInMs = { due: 0, soon: hourMs / 4, late: (hourMs * 3) / 4 };
    for (const [name, inMs] of Object.entries(dueInMs)) {
      await redisCommand(redis, `HSET quorate-notes:${kube} ${name} "${hourMs} null"`);
      await redisCommand(redis, `ZADD quorate-looks:${kube} ${nowMs + inMs} ${name}`);
    }
    const seen: string[] = [];
    const look: PollHandler = async (own) => {
      seen.push(own);
      return 'same';
    };
    const body = async () => {
      await until('the first is looked at', () => seen.length > 0);
      assert.deepEqual(seen, ['due', 'soon']);
    };
    await withQueue(redis, body, undefined, { kube, look });
  });
});
