import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { sumOf } from '../support/metrics.ts';
import { until } from '../support/wait.ts';
import { chore, choreType, configMapType, toy, toyType } from './engine/resource.ts';
import { openStand } from './open-stand.ts';
import type { Work } from './processes/members.ts';
import { createStorm } from './storm.ts';

/**
 * Every process of Quorate, and the servers that it needs, are killed in the middle of creations, changes and deletions.
 * Each time, every cluster ends as it was last asked to be.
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

// What the services have lost must not be found again because a server has lost everything: each has its own storm.
for (const name of servers) test(`${name} is killed`, () => storm.around(async () => kill(name)));

test('all of them are killed at once', () =>
  storm.around(async () => [...services, ...servers].forEach(kill)));

test('a worker is frozen for longer than its locks last, and goes on', () =>
  storm.around(async () => {
    stand.process('worker-1').kill('SIGSTOP');
    await storm.changes(40);
    stand.process('worker-1').kill('SIGCONT');
  }));

test('a write of a frozen worker arrives when another has gone on: it changes nothing', async () => {
  const ask = (value: string) => stand.kube.apply(toyType, toy('default', 'late', { value }));
  /** Waits until the ConfigMap holds it, and returns the version that does. */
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

test('what takes long is begun once and one after the other, though the workers are killed in between', async () => {
  const { kube, membersUrl } = stand;
  const memberUrl = `${membersUrl}/busy`;
  const works = async () => (await (await fetch(`${memberUrl}/chores`)).json()) as Work[];
  const phases = async () =>
    (await kube.list(choreType, { namespace: 'default' })).items.map(
      (each) => (each['status'] as { phase?: string } | undefined)?.phase,
    );
  const noteCount = async () =>
    sumOf(await stand.apiMetrics(), 'apiserver_request_total', (labels) => /chores.*PATCH/.test(labels));
  const killWorkers = () => ['worker-1', 'worker-2'].forEach(kill);
  // A note is on its way for so long that its worker is killed meanwhile: it arrives, and nothing begins.
  await stand.setApiFaults([{ verb: 'patch', resource: 'chores/status', delayMs: 1000 }]);
  // Nothing but a Chore leads to another pass.
  const lookAgainMs = 24 * 3_600_000;
  await kube.create(toyType, toy('default', 'busy', { memberUrl, hasChores: true, lookAgainMs }));
  for (const [index, name] of ['first', 'second', 'third'].entries()) {
    const before = await noteCount();
    await kube.create(choreType, chore('default', name, { toy: 'busy', takesMs: 1000 }));
    await until(`a note on ${name} is on its way`, async () => (await noteCount()) > before);
    killWorkers();
    await until(`${name} has begun`, async () => (await works()).length > index);
    killWorkers();
  }
  await until('all are done', async () => (await phases()).every((phase) => phase === 'Done'));
  const done = await works();
  assert.deepEqual(
    done.map(({ beginCount }) => beginCount),
    [1, 1, 1],
  );
  for (const [index, { beganMs }] of done.entries())
    assert.ok(index === 0 || beganMs >= (done[index - 1]?.endsMs ?? 0), 'two were under way at once');
});
