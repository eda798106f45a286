import assert from 'node:assert/strict';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { runFolder } from '../../services/cli/run-folder.ts';
import { parseLog, type ServiceLine } from '../e2e/bench/operator.ts';
import { natsOptionsOf } from '../support/logins.ts';
import { startNats } from '../support/servers.ts';
import { until } from '../support/wait.ts';
import { configMapType, toy, toyType } from './engine/resource.ts';
import { openStand } from './open-stand.ts';
import { createStorm } from './storm.ts';

/**
 * Quorate's servers start late or go down while clusters keep changing. The changes are applied afterwards. The
 * services stay up, and each logs one line at the start of the outage and one at its end.
 */

const stand = await openStand();
const storm = await createStorm(stand);
after(() => storm.close());

const workers = ['worker-1', 'worker-2'];
const services = ['watcher', ...workers, 'observer'];
const servers = ['nats-server', 'redis-server'];
const sandbox = stand.process('sandbox');

/** Returns how to read what the services log from now on. */
async function logsFromNow(): Promise<(name: string) => Promise<ServiceLine[]>> {
  const read = (name: string) => readFile(stand.process(name).logPath, 'utf8');
  const before = new Map<string, number>();
  for (const name of services) before.set(name, (await read(name)).length);
  return async (name) => parseLog((await read(name)).slice(before.get(name)));
}

function assertFew(name: string, lines: ServiceLine[]): void {
  const text = lines.map(({ level, msg, key, reason }) => [level, msg, key, reason].join(' ')).join('\n');
  assert.ok(lines.length <= 12, `${name} logged ${lines.length} lines:\n${text}`);
}

/**
 * Starts an outage during a storm, and ends it once the services have noticed. `noticed` lists those services by the
 * server's name in their logs.
 */
async function survive(
  noticed: Record<string, string[]>,
  begin: () => Promise<() => Promise<void>>,
): Promise<void> {
  const logs = await logsFromNow();
  const expected = Object.entries(noticed).flatMap(([server, names]) =>
    names.map((name) => ({ name, server })),
  );
  const tellAll = async (words: string) => {
    for (const { name, server } of expected)
      await until(
        `${name} says that ${server} is ${words}`,
        async () => (await logs(name)).some(({ msg }) => msg.startsWith(`${server} is ${words}`)),
        120_000,
      );
  };
  await storm.around(async () => {
    const end = await begin();
    await tellAll('not reachable');
    // Probing a frozen API would take the full timeout.
    for (const { name, server } of expected.filter((each) => each.server !== 'Kubernetes API')) {
      assert.equal(await stand.statusAt(name, '/livez'), 200, `${name} lives without ${server}`);
      assert.equal(await stand.statusAt(name, '/readyz'), 503, `${name} is not ready without ${server}`);
      assert.equal(await stand.statusAt(name, '/metrics'), 200, `${name} has metrics without ${server}`);
    }
    await end();
    await tellAll('reachable again');
  });
  for (const { name, server } of expected) {
    const reported = (await logs(name)).filter(({ msg }) => msg.startsWith(`${server} is`));
    assert.equal(reported.length, 2, `${name} says the outage of ${server} in two lines`);
  }
  for (const name of services) assertFew(name, await logs(name));
}

/** Crashes the servers, and restarts them after some changes were requested. */
const without = (names: string[], store: 'kept' | 'lost') => async () => {
  for (const name of names) await stand.crash(name);
  await storm.changes(10);
  return async () => {
    // Redis keeps nothing in any case.
    if (store === 'lost') await rm(runFolder(stand.dir).nats, { recursive: true });
    for (const name of names) await stand.process(name).start();
  };
};

test('services that start before their servers wait without exiting or flooding the log, and then work', async () => {
  for (const name of [...services, ...servers]) await stand.process(name).stop();
  sandbox.kill('SIGSTOP');
  const logs = await logsFromNow();
  const says = (name: string, words: string) =>
    until(`${name} says: ${words}`, async () => (await logs(name)).some(({ msg }) => msg.startsWith(words)));
  for (const name of services) await stand.process(name).start();
  for (const name of services) await says(name, 'NATS is not reachable');
  for (const name of servers) await stand.process(name).start();
  await says('watcher', 'Kubernetes API is not reachable');
  sandbox.kill('SIGCONT');
  await storm.around(async () => {});
  for (const name of services) assertFew(name, await logs(name));
});

test('NATS is down, and returns with its store', () =>
  survive({ NATS: services }, without(['nats-server'], 'kept')));

test('Redis is down, and returns empty', () =>
  survive({ Redis: workers }, without(['redis-server'], 'kept')));

test('NATS and Redis are down at once, and both return empty', () =>
  survive({ NATS: services, Redis: workers }, without(servers, 'lost')));

test('the Kubernetes API is frozen for a while', () =>
  survive({ 'Kubernetes API': ['watcher'] }, async () => {
    // A silent watch times out after a minute. One that cannot be renewed is noticed sooner.
    await stand.setApiFaults([{ verb: 'watch', allNamespaces: true, endWatch: true, delayMs: 60_000 }]);
    await stand.setApiFaults([]);
    sandbox.kill('SIGSTOP');
    return async () => sandbox.kill('SIGCONT');
  }));

/** Limits NATS to barely more than our streams reserve. Returns a function that fills it from another client. */
async function withLittleRoom(context: TestContext): Promise<() => Promise<() => Promise<void>>> {
  const configPath = join(stand.dir, 'little-room.conf');
  await writeFile(configPath, 'jetstream { max_file_store: 100MB }');
  await stand.crash('nats-server');
  const place = { port: Number(new URL(stand.natsUrl).port), dir: runFolder(stand.dir).nats };
  const nats = await startNats({ ...place, arguments: ['--config', configPath] });
  context.after(() => nats.stop());
  for (const name of services)
    await until(`${name} is back`, async () => (await stand.statusAt(name, '/readyz')) === 200);
  return async () => {
    const connection = await connect(natsOptionsOf(stand.natsUrl));
    const { streams } = await jetstreamManager(connection);
    await streams.add({ name: 'OTHERS', subjects: ['others'] });
    const isTaken = () => jetstream(connection).publish('others', new Uint8Array(1_000_000));
    await until('it takes no more', async () => {
      const taken = await Promise.allSettled(Array.from({ length: 20 }, isTaken));
      return taken.some(({ status }) => status === 'rejected');
    });
    return async () => {
      await streams.delete('OTHERS');
      await connection.close();
    };
  };
}

test('NATS is full: clusters are reconciled periodically, and the backlog is published once there is space', async (t) => {
  const [name, namespace] = ['tended', 'default'];
  const spec = { value: 'right', memberUrl: `${stand.membersUrl}/${name}`, lookAgainMs: 500 };
  const holds = (value: string) =>
    until(`it holds ${value}`, async () => {
      const found = await stand.kube.get(configMapType, namespace, name);
      return (found?.['data'] as { value: string } | undefined)?.value === value;
    });
  await stand.kube.create(toyType, toy(namespace, name, spec));
  await holds('right');
  const fill = await withLittleRoom(t);
  await survive({ JetStream: ['watcher', ...workers] }, async () => {
    const free = await fill();
    await storm.changes(10);
    await stand.kube.patch(configMapType, namespace, name, { data: { value: 'spoilt' } });
    await stand.tellMember(name, { says: 'changed', afterMs: 0 });
    await holds('right');
    return free;
  });
});
