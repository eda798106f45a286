import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { isError } from '../../libs/errors/catalogue.ts';
import type { JobRun } from '../../libs/queue/periodic-job.ts';
import type { Task } from '../../libs/queue/run.ts';
import { connectTasks } from '../../libs/queue/tasks.ts';
import { linkTo } from '../faults/run/link.ts';
import { createTestLog } from '../support/log.ts';
import { redisCommand, startRedis, type TestServer } from '../support/servers.ts';
import { until } from '../support/wait.ts';
import { idle, type TestQueue, timeout, withQueue } from './queue-setup.ts';

const lock = { lockDurationMs: 2000, stalledIntervalMs: 500 };
/** For short runs that must keep their lock through a machine stall of seconds. */
const longLock = { ...lock, lockDurationMs: 8000 };
/** For runs that outlast the lock. A renewal may be late by a quarter of this duration. */
const keptLock = { ...lock, lockDurationMs: 16_000 };
/** Long enough to need a renewal. */
const longRunMs = 1.1 * keptLock.lockDurationMs;

async function withRedis(body: (redis: TestServer) => Promise<void>): Promise<void> {
  const redis = await startRedis();
  try {
    await body(redis);
  } finally {
    await redis.stop();
  }
}

/** A worker in a process of its own that holds whatever it takes until its signal is aborted. */
async function withWorkerProcess(
  redis: TestServer,
  kube: string,
  body: (worker: { child: ChildProcess; output: () => string }) => Promise<void>,
  nodeOptions: string[] = [],
): Promise<void> {
  const file = new URL('queue-worker.ts', import.meta.url).pathname;
  const args = [...nodeOptions, file, redis.url, kube, lock.lockDurationMs, lock.stalledIntervalMs].map(
    String,
  );
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk) => {
      output += chunk;
    });
  }
  try {
    await body({ child, output: () => output });
  } finally {
    child.kill('SIGKILL');
  }
}

/** Has the worker process take the key, and only then starts a worker in this process. */
async function takenByProcess(
  redis: TestServer,
  body: (queue: TestQueue, worker: { child: ChildProcess; output: () => string }) => Promise<void>,
): Promise<void> {
  const kube = `taken-${process.pid}-${redis.port}`;
  await withWorkerProcess(redis, kube, async (worker) => {
    const tasks = connectTasks({ url: redis.url, kube, log: createTestLog(), ...timeout });
    await tasks.wake('etcd/a/x', { eventId: '1' });
    await until('the process took it', () => worker.output().includes('began etcd/a/x'));
    await tasks.close();
    await withQueue(redis, (queue) => body(queue, worker), undefined, { kube, ...longLock });
  });
}

describe('the work queue under faults', { concurrency: 3 }, () => {
  test('a frozen worker is aborted when it resumes, and its late actions change nothing', () =>
    withRedis((redis) =>
      takenByProcess(redis, async ({ tasks, runs }, { child, output }) => {
        child.kill('SIGSTOP');
        await until('another took over', () => runs.length === 1);
        await idle(tasks);
        child.kill('SIGCONT');
        await until('it was aborted', () => output().includes('aborted'));
        await until('its end was refused', () => output().includes('a run was aborted'));
        child.kill('SIGTERM');
        await until('it has closed', () => child.exitCode === 0);
        await idle(tasks);
        assert.equal(runs.length, 1);
      }),
    ));

  test('a run whose lock cannot be renewed is aborted before the lock expires', () =>
    withRedis(async (redis) => {
      let aborted = false;
      const handler = async (_: unknown, signal: AbortSignal) => {
        if (aborted) return {};
        await new Promise((resolve) => signal.addEventListener('abort', resolve));
        aborted = true;
        return { requeueAfterMs: 3_600_000 };
      };
      await withQueue(
        redis,
        async ({ tasks, runs, worker }) => {
          await tasks.wake('etcd/a/x', { eventId: '1' });
          await until('it runs', () => runs.length === 1);
          process.kill(redis.pid, 'SIGSTOP');
          // Compare timer order, not times: after a machine stall both are due, and the earlier fires first.
          let ranOutFirst = false;
          const runsOut = setTimeout(() => {
            ranOutFirst = !aborted;
          }, longLock.lockDurationMs);
          await until('it was aborted', () => aborted);
          clearTimeout(runsOut);
          process.kill(redis.pid, 'SIGCONT');
          assert.equal(ranOutFirst, false);
          await until('it ran again', () => runs.length === 2);
          // The aborted run's one-hour requeue is discarded.
          await idle(tasks);
          assert.equal(worker.cutOffCount(), 1);
        },
        handler,
        longLock,
      );
    }));

  test('a task retaken by the same worker while its last run lingers runs again and keeps its lock', () =>
    withRedis(async (redis) => {
      const { promise: released, resolve: release } = Promise.withResolvers<void>();
      const aborted: boolean[] = [];
      const handler = async (_: unknown, signal: AbortSignal) => {
        if (aborted.push(false) === 1) await released;
        else {
          signal.addEventListener('abort', () => aborted.splice(1, 1, true));
          await sleep(longRunMs, undefined, { signal }).catch(() => {});
        }
        return {};
      };
      const body = async ({ tasks, runs, kube }: TestQueue) => {
        await tasks.wake('etcd/a/x', { eventId: '1' });
        await until('it runs', () => runs.length === 1);
        const found = await redisCommand(redis, `KEYS quorate:reconcile-${kube}:*:lock`);
        const task = /quorate:\S+(?=:lock)/.exec(found)?.[0];
        await redisCommand(redis, `DEL ${task}:lock`);
        const isTakenAgain = async () => /^2\r$/m.test(await redisCommand(redis, `HGET ${task} ats`));
        await until('it was taken again', isTakenAgain);
        release();
        await until('it runs again', () => runs.length === 2);
        await idle(tasks);
        assert.deepEqual(aborted, [false, false]);
      };
      await withQueue(redis, body, handler, keptLock);
    }));

  test('a long run keeps its lock: no other run starts, and its result counts', () =>
    withRedis((redis) =>
      withQueue(
        redis,
        async ({ tasks, runs, worker, log }) => {
          await tasks.wake('etcd/a/x', { eventId: '1' });
          await until('it runs', () => runs.length === 1);
          await idle(tasks);
          assert.equal(runs.length, 1);
          assert.equal(worker.cutOffCount(), 0);
          assert.deepEqual(
            log.lines.filter(({ level }) => level === 'warn'),
            [],
          );
        },
        async () => {
          await sleep(longRunMs);
          return {};
        },
        keptLock,
      ),
    ));

  test('a lost task is recovered', () =>
    withRedis(async (redis) => {
      const kube = `lost-${process.pid}-${redis.port}`;
      const tasks = connectTasks({ url: redis.url, kube, log: createTestLog(), ...timeout });
      await tasks.wake('etcd/a/x', { eventId: '1' });
      const script = `for _, key in ipairs(redis.call('KEYS', ARGV[1])) do redis.call('DEL', key) end`;
      await redisCommand(redis, `EVAL "${script}" 0 quorate:reconcile-${kube}:*`);
      assert.equal((await tasks.counts()).waiting, 0);
      await tasks.close();
      const runsForIt = async ({ runs }: TestQueue) =>
        assert.deepEqual((await until('it runs', () => runs[0])).wokenBy, [{ eventId: '1' }]);
      await withQueue(redis, runsForIt, undefined, { kube, ...lock });
    }));

  test('a run that unknowingly lost its lock does not schedule the next run', () =>
    withRedis(async (redis) => {
      const kube = `unlocked-${process.pid}-${redis.port}`;
      const handler = async () => {
        const [lockKey] = /quorate:\S+:lock/.exec(await redisCommand(redis, 'KEYS *:lock')) ?? [];
        await redisCommand(redis, `SET ${lockKey} of-a-successor`);
        return { requeueAfterMs: 3_600_000 };
      };
      const body = async ({ tasks, log }: TestQueue) => {
        await tasks.wake('etcd/a/x', { eventId: '1' });
        await until('its end is refused', () => log.lines.some(({ level }) => level === 'warn'));
        const soon = await redisCommand(redis, `ZRANGEBYSCORE quorate-due:${kube} 0 ${Date.now() + 60_000}`);
        assert.match(soon, /etcd\/a\/x/);
      };
      await withQueue(redis, body, handler, { kube, ...keptLock });
    }));

  test('a single event costs nine commands, including its requeue', () =>
    withRedis((redis) =>
      withQueue(
        redis,
        async ({ tasks, runs }) => {
          const eventCount = 100;
          const startedMs = performance.now();
          for (let index = 0; index < eventCount; index++) {
            await tasks.wake(`etcd/a/${index}`, { eventId: '1' });
            await until('it runs', () => runs.length > index);
          }
          // The stats also count commands called from scripts, which are different ones.
          const calls = (await redisCommand(redis, 'INFO commandstats')).matchAll(
            /_(?:eval\w*|bzpopmin):calls=(\d+)/g,
          );
          const count = [...calls].reduce((sum, [, each]) => sum + Number(each), 0);
          const chores = 20 + (performance.now() - startedMs) / 500;
          assert.ok(count > eventCount && count <= 9.5 * eventCount + chores, `${count} commands`);
        },
        async () => ({ requeueAfterMs: 3_600_000 }),
      ),
    ));

  test('a key that was left by a worker whose clock was ahead runs when it is due', () =>
    withRedis(async (redis) => {
      const kube = `clock-${process.pid}-${redis.port}`;
      const anHourAhead = 'const now = Date.now; Date.now = () => now() + 3_600_000;';
      const options = ['--import', `data:text/javascript,${encodeURIComponent(anHourAhead)}`];
      const leave = async ({ child }: { child: ChildProcess }) => {
        const tasks = connectTasks({ url: redis.url, kube, log: createTestLog(), ...timeout });
        await tasks.wake('etcd/a/brief', { eventId: '1' });
        await until('it is due again', async () => (await tasks.counts()).delayed === 1);
        child.kill('SIGKILL');
        await tasks.close();
      };
      await withWorkerProcess(redis, kube, leave, options);
      const runsAgain = ({ runs }: TestQueue) => until('it runs again', () => runs.length === 1);
      await withQueue(redis, async (queue) => void (await runsAgain(queue)), undefined, { kube, ...lock });
    }));

  test('after Redis restarts or loses its data, every turn counts as the first', async () => {
    const redis = await startRedis({ arguments: ['--appendonly', 'yes', '--appendfsync', 'always'] });
    const tasks = connectTasks({ url: redis.url, kube: 'turns', log: createTestLog(), ...timeout });
    try {
      const turns: JobRun[] = [];
      const take = () => tasks.takeTurn('resync', 3_600_000, async (turn) => void turns.push(turn));
      await take();
      await take();
      assert.deepEqual(turns, ['first']);
      await redis.kill9();
      await redis.restart();
      await until('it is asked again', () =>
        take()
          .then(() => turns.length === 2)
          .catch(() => false),
      );
      await redisCommand(redis, 'FLUSHALL');
      await take();
      // A turn lost while held is due again, because its work may have been lost too.
      await redisCommand(redis, 'FLUSHALL');
      await tasks.takeTurn('resync', 3_600_000, async (turn) => {
        turns.push(turn);
        await redisCommand(redis, 'FLUSHALL');
      });
      await take();
      await take();
      assert.deepEqual(turns, ['first', 'first', 'first', 'first', 'first']);
    } finally {
      await tasks.close();
      await redis.stop();
    }
  });

  test('when Redis loses its data, a running key is aborted and never runs twice at once in this worker', () =>
    withRedis(async (redis) => {
      let running = 0;
      let most = 0;
      let aborted = 0;
      const handler = async ({ failures }: { failures: number }, signal: AbortSignal) => {
        assert.equal(failures, 0);
        most = Math.max(most, ++running);
        if (aborted === 0) {
          await new Promise((resolve) => signal.addEventListener('abort', resolve));
          aborted++;
          await sleep(200);
        }
        running--;
        return {};
      };
      await withQueue(
        redis,
        async ({ tasks, runs }) => {
          await tasks.wake('etcd/a/x', { eventId: '1' });
          await until('it runs', () => runs.length === 1);
          await redisCommand(redis, 'FLUSHALL');
          await tasks.wake('etcd/a/x', { eventId: '2' });
          await until('the event has its run', () => runs.some(({ wokenBy }) => wokenBy[0]?.eventId === '2'));
          await idle(tasks);
          assert.deepEqual([aborted, most], [1, 1]);
          await tasks.wake('etcd/a/x', { eventId: '3' });
          await until('all is as before', () => runs.some(({ wokenBy }) => wokenBy[0]?.eventId === '3'));
        },
        handler,
        lock,
      );
    }));

  const refusals = {
    NOREPLICAS: ['CONFIG SET min-replicas-to-write 1', 'CONFIG SET min-replicas-to-write 0'],
    READONLY: ['REPLICAOF 127.0.0.1 1', 'REPLICAOF NO ONE'],
    OOM: ['CONFIG SET maxmemory 1', 'CONFIG SET maxmemory 0'],
  };
  for (const [words, [refuse = '', accept = '']] of Object.entries(refusals))
    test(`while Redis responds ${words}, one line is logged, requests are few, and no task is lost`, () =>
      withRedis(async (redis) => {
        const { promise: released, resolve: release } = Promise.withResolvers<void>();
        const delayMs = 5000;
        const handler = async ({ key, wokenBy }: Task) => {
          if (key === 'etcd/a/delayed') return wokenBy.length > 0 ? { requeueAfterMs: delayMs } : {};
          await released;
          return {};
        };
        const body = async ({ tasks, runs, log }: TestQueue) => {
          await tasks.wake('etcd/a/delayed', { eventId: '1' });
          await until('it is delayed', async () => (await tasks.counts()).delayed === 1);
          const dueMs = performance.now() + delayMs;
          for (const key of ['etcd/a/one', 'etcd/a/other']) await tasks.wake(key, { eventId: '1' });
          await until('both places are taken', () => runs.length === 3);
          const waiting = Array.from({ length: 20 }, (_, index) => `etcd/a/${index}`);
          for (const key of waiting) await tasks.wake(key, { eventId: '1' });

          const refusedMs = performance.now();
          await redisCommand(redis, refuse);
          await until('it is told', () => log.lines.some(({ level }) => level === 'warn'));
          release();
          await assert.rejects(tasks.wake('etcd/a/new', { eventId: '1' }), (error) =>
            isError(error, 'QUEUE_UNREACHABLE'),
          );
          // Long enough for a retry storm, and for the delayed task to become due during it.
          await sleep(dueMs + 2000 - performance.now());
          const errors = (await redisCommand(redis, 'INFO errorstats')).matchAll(/count=(\d+)/g);
          const refusedCount = [...errors].reduce((sum, [, count]) => sum + Number(count), 0);
          const seconds = (performance.now() - refusedMs) / 1000;
          assert.ok(refusedCount < 50 + 20 * seconds, `${refusedCount} refusals in ${seconds} s`);
          assert.equal(runs.length, 3);

          await redisCommand(redis, accept);
          await until('all that waited have run', () =>
            ['etcd/a/delayed', ...waiting].every((key) => runs.slice(3).some((run) => run.key === key)),
          );
          await idle(tasks);
          const reported = log.lines.filter(({ level }) => level !== 'debug');
          assert.deepEqual(
            reported.map(({ message }) => message),
            ['Redis is not reachable; trying again until it is', 'Redis is reachable again'],
          );
          assert.match(String(reported[0]?.fields['reason']), new RegExp(words));
        };
        await withQueue(redis, body, handler, { ...longLock, concurrency: 2 });
      }));

  test('after a failover, connections follow the address to the new server', () =>
    withRedis((before) =>
      withRedis(async (after) => {
        let primary = before;
        const link = await linkTo({
          host: '127.0.0.1',
          get port() {
            return primary.port;
          },
        });
        try {
          await withQueue({ url: `redis://127.0.0.1:${link.port}` }, async ({ tasks, runs, log }) => {
            const wake = (eventId: string) =>
              tasks.wake('etcd/a/x', { eventId }).then(
                () => true,
                () => false,
              );
            await until('it is woken', () => wake('1'));
            await until('it ran', () => runs.length === 1);
            await idle(tasks);
            primary = after;
            await redisCommand(before, 'REPLICAOF 127.0.0.1 1');
            await until('waking works', () => wake('2'));
            await until('it ran', () => runs.length === 2);
            await idle(tasks);
            const reported = log.lines.filter(({ level }) => level !== 'debug');
            assert.deepEqual(
              reported.map(({ level }) => level),
              ['warn', 'info'],
            );
          });
        } finally {
          await link.close();
        }
      }),
    ));

  test('a worker that cannot reach Redis still shuts down', async () => {
    const url = 'redis://127.0.0.1:1';
    let askedMs = 0;
    await withQueue({ url }, async ({ log }) => {
      await until('the outage is told', () =>
        log.lines.some(({ message }) => message.startsWith('Redis is')),
      );
      askedMs = performance.now();
    });
    assert.ok(performance.now() - askedMs < 10_000);
  });
});
