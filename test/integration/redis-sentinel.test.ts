import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type TestContext, test } from 'node:test';
import { Redis, type RedisOptions } from 'ioredis';
import { redisResource } from '../../libs/engines/redis/resource.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { type KubeObject, labels, resourceTypes } from '../../libs/kube/object.ts';
import { commandAnnotations } from '../../libs/members/state/commands.ts';
import { type Work, workAgain } from '../apps/app.ts';
import { install } from '../apps/packages.ts';
import { app, startClients } from '../apps/programs/sentinel.ts';
import { Workplace } from '../apps/workplace.ts';
import { bound, endChild } from '../support/child.ts';
import { freshFolder } from '../support/command.ts';
import { serveOnLoopback } from '../support/loopback-services.ts';
import { isHealthy, openRedisStand } from '../support/redis-stand.ts';
import { loopbackHosts } from '../support/start-script.ts';
import { until } from '../support/wait.ts';

/**
 * Sentinel clients on real servers, with the container `sentinel` as each pod has it. `CLIENTS=all` adds those of test/apps, which
 * need Python, a JDK and Maven.
 */

type Options = Omit<RedisOptions, 'replyMapping'>;

const [primaryHost = '', replicaHost = '', clientHost = ''] = loopbackHosts(3);

const ipOf = (pod: KubeObject): string => Object(pod['status']).podIP;

/** Paths and the names of Services become those of this machine. */
function startCompanion(pod: KubeObject, loginFolder: string): ChildProcess {
  const { containers } = pod['spec'] as {
    containers: { name: string; command: string[]; env: { name: string; value: string }[] }[];
  };
  const {
    command,
    env: [settings = assert.fail()],
  } = containers.find(({ name }) => name === 'sentinel') ?? assert.fail();
  const local = (text: string): string =>
    text
      .replace(/^node$/, process.execPath)
      .replace(/^\/app/, resolve('.'))
      .replace('0.0.0.0', ipOf(pod))
      .replace('/etc/sentinel/login', loginFolder)
      .replace('example-primary.default.svc', primaryHost)
      .replace('example-replica.default.svc', replicaHost);
  const [program = '', ...args] = [...bound, ...command.map(local)];
  return spawn(program, args, {
    stdio: 'inherit',
    env: { [settings.name]: local(settings.value), POD_IP: ipOf(pod) },
  });
}

async function otherClients(t: TestContext, password: string): Promise<Work> {
  if (process.env['CLIENTS'] !== 'all') return async () => ['before', 'switched', 'lost'];
  const given = {
    folder: freshFolder(t),
    packages: await install(app.packages),
    namespace: '',
    dns: '127.0.0.1',
  };
  const place = new Workplace({ ...given, kubectl: undefined as never });
  t.after(() => place[Symbol.dispose]());
  return startClients(place, clientHost, password);
}

test('Sentinel clients', async (t) => {
  const { kube, node, servers, specify, passUntil, password: passwordOf } = await openRedisStand();
  t.after(() => servers.stop());
  specify({ shards: 1, replicas: 1, password: {}, sentinel: { masterName: 'shop', password: {} } });
  await passUntil(isHealthy);
  const password = passwordOf() ?? '';
  const pods = () => kube.kept(resourceTypes.pod);
  const withRole = (role: string) => pods().find(({ metadata }) => metadata.labels?.[labels.role] === role);
  const hosts = {
    'example-primary': primaryHost,
    'example-replica': replicaHost,
    'example-client': clientHost,
  };
  const services = await serveOnLoopback(kube, hosts);
  t.after(() => services[Symbol.dispose]());
  const loginFolder = join(freshFolder(t), 'login');
  mkdirSync(loginFolder);
  writeFileSync(join(loginFolder, 'password'), password);
  const companions = new Map(pods().map((pod) => [pod.metadata.name, startCompanion(pod, loginFolder)]));
  t.after(() => Promise.all([...companions.values()].map((child) => endChild(child, 'SIGKILL'))));

  function open(options: Options): Redis {
    const redis = new Redis({ password, ...options }).on('error', () => undefined);
    t.after(() => redis.disconnect());
    return redis;
  }
  const bySentinel = (options: Options = {}): Redis =>
    open({
      sentinels: [{ host: clientHost, port: 26_379 }],
      name: 'shop',
      sentinelPassword: password,
      ...options,
    });
  const infoAt = async (redis: Redis): Promise<string> => redis.info().catch(() => '');
  const endpoints = new Map(
    pods().map((pod) => [pod.metadata.name, open({ host: ipOf(pod), port: 26_379 })]),
  );
  for (const endpoint of endpoints.values())
    await until('it knows the replica', async () => /status=ok.*slaves=1/.test(await infoAt(endpoint)));
  const [writer, others] = [bySentinel(), await otherClients(t, password)];
  const switches: string[] = [];
  const subscriber = open({ host: ipOf(withRole('primary') ?? assert.fail()), port: 26_379 });
  await subscriber.on('message', (_channel, message) => switches.push(message)).subscribe('+switch-master');

  await t.test('write to the primary, and read from the replica', async () => {
    await writer.sadd('records', 'before');
    const reader = bySentinel({ role: 'slave' });
    await until('the replica has it', () => reader.sismember('records', 'before'));
    assert.equal((await reader.role())[0], 'slave');
    reader.disconnect();
    assert.ok((await others('before')).includes('before'));
  });

  await t.test('follow a switchover without an error, and are told of it', async () => {
    const next = withRole('replica')?.metadata.name;
    let isOver = false;
    const writing = (async () => {
      let count = 0;
      while (!isOver) await writer.sadd('numbers', ++count);
      return count;
    })();
    const annotations = { [commandAnnotations.switchoverTo]: next };
    await kube.patch(resourceTypeOf(redisResource), 'default', 'example', { metadata: { annotations } });
    await passUntil((plan) => isHealthy(plan) && withRole('primary')?.metadata.name === next).finally(() => {
      isOver = true;
    });
    assert.equal(await writing, await writer.scard('numbers'));
    await until('+switch-master is published', () => switches.length > 0);
    assert.deepEqual(switches, [`shop ${primaryHost} 6379 ${primaryHost} 6379`]);
    assert.ok((await workAgain(others, 'switched')).includes('switched'));
  });

  await t.test('follow the loss of the primary with its Sentinel', async () => {
    const lost = withRole('primary') ?? assert.fail();
    const { name } = lost.metadata;
    const [survivor = assert.fail()] = [...endpoints].flatMap(([each, endpoint]) =>
      each === name ? [] : endpoint,
    );
    await passUntil((plan) => isHealthy(plan) && withRole('replica') !== undefined);
    const detecting = bySentinel({ failoverDetector: true });
    await once(detecting, 'failoverSubscribed');
    servers.signal(name, 'SIGSTOP');
    companions.get(name)?.kill('SIGSTOP');
    const writes = [writer.sadd('records', 'lost'), workAgain(others, 'lost', 60)] as const;
    let hasDetected = false;
    void detecting.sadd('records', 'detected').then(() => {
      hasDetected = true;
    });
    await passUntil(() => (withRole('primary')?.metadata.name ?? name) !== name);
    // No connection was reset so far.
    await passUntil(() => hasDetected);
    services.resetConnectionsTo(ipOf(lost));
    const [, records] = await Promise.all(writes);
    assert.deepEqual(records.toSorted(), ['before', 'lost', 'switched']);
    assert.deepEqual((await writer.smembers('records')).sort(), ['before', 'detected', 'lost']);
    await until('it names no replica', async () => /status=ok.*slaves=0/.test(await infoAt(survivor)));
  });

  await t.test('are told when there is no primary, and the container outlasts its member', async () => {
    const { name } = (withRole('primary') ?? assert.fail()).metadata;
    const [endpoint = assert.fail(), companion = assert.fail()] = [endpoints.get(name), companions.get(name)];
    servers.signal(name, 'SIGSTOP');
    await until('it is down', async () => /status=odown/.test(await infoAt(endpoint)));
    servers.signal(name, 'SIGCONT');
    await until('it is up', async () => /status=ok/.test(await infoAt(endpoint)));
    companion.kill('SIGTERM');
    assert.equal(await endpoint.ping(), 'PONG');
    endpoint.disconnect();
    node.kill(name);
    servers.signal(name, 'SIGKILL');
    await until('it has ended', () => companion.exitCode === 0);
  });
});
