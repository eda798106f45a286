import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { sumOf } from '../support/metrics.ts';
import { until } from '../support/wait.ts';
import { configMapType, toy, toyType } from './engine/resource.ts';
import { openStand } from './open-stand.ts';
import { createStorm } from './storm.ts';

/**
 * Kills each Quorate service and server during creations, changes and deletions. Every cluster must converge to its
 * latest spec.
 */

const stand = await openStand();
const storm = await createStorm(stand);
after(() => storm.close());

const services = ['worker-1', 'worker-2', 'watcher', 'observer'];
const servers = ['nats-server', 'redis-server'];
const kill = (name: string) => stand.process(name).kill('SIGKILL');

test('each service is killed, one after the other', () =>
  storm.around(async () => {
    for (const name of services) {
      kill(name);
      await storm.changes(10);
    }
  }));

// Separate storms, so that the recovery from a wiped server cannot mask what the services lost.
for (const name of servers) test(`${name} is killed`, () => storm.around(async () => kill(name)));

test('all of them are killed at once', () =>
  storm.around(async () => [...services, ...servers].forEach(kill)));

test('a worker is frozen until its locks expire, and resumes', () =>
  storm.around(async () => {
    stand.process('worker-1').kill('SIGSTOP');
    await storm.changes(40);
    stand.process('worker-1').kill('SIGCONT');
  }));

test("a frozen worker's late write changes nothing after another has taken over", async () => {
  const ask = (value: string) => stand.kube.apply(toyType, toy('default', 'late', { value }));
  /** Waits until the ConfigMap has the value, and returns its version. */
  const holds = (value: string) =>
    until(`it holds ${value}`, async () => {
      const found = await stand.kube.get(configMapType, 'default', 'late');
      return (found?.['data'] as { value: string } | undefined)?.value === value && found?.metadata;
    });
  const writeCount = async () =>
    sumOf(await stand.apiMetrics(), 'apiserver_request_total', (labels) => /configmaps.*PATCH/.test(labels));
  await ask('first');
  await holds('first');

  const [frozen, other] = [stand.process('worker-1'), stand.process('worker-2')];
  await other.stop();
  const lateMs = 6000;
  const late = { verb: 'patch', resource: 'configmaps', name: 'late', times: 1, delayMs: lateMs };
  await stand.setApiFaults([late]);
  const before = await writeCount();
  await ask('second');
  await until('it is written', async () => (await writeCount()) > before);
  const writtenMs = performance.now();
  frozen.kill('SIGSTOP');
  await ask('third');
  await other.start();
  const { resourceVersion } = await holds('third');
  await until('the late write has arrived', () => performance.now() > writtenMs + lateMs + 500);
  frozen.kill('SIGCONT');
  assert.equal((await holds('third')).resourceVersion, resourceVersion);
});
