import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { adoption } from '../../libs/engines/redis/adoption/index.ts';
import { redisSpec } from '../../libs/engines/redis/resource.ts';
import { checkSource } from '../../libs/engines/redis/source/check.ts';
import { settingsOf } from '../../libs/engines/redis/source/settings.ts';
import type { Login, Surveying } from '../../libs/reconciler/adoption.ts';
import type { SourceLink, SourceServer } from '../../libs/reconciler/source.ts';
import { startRedis, startServer, type TestServer } from '../support/servers.ts';
import { until } from '../support/wait.ts';

/** The adoption of a primary with a replica and two real Sentinels. REDIS_SERVER names another server. */

const [host, password, ofSentinel] = ['127.0.0.1', 'of-the-data', 'of-sentinel'];
const downAfterMs = 3000;

const serverOf = ({ port }: TestServer, login?: string): SourceServer => ({
  ...{ host, port, username: undefined, password: login, tls: undefined },
});

const startSentinel = (primary: TestServer): Promise<TestServer> =>
  startServer(
    {
      ...{ name: 'redis-server', variable: 'REDIS_SERVER', scheme: 'redis' },
      arguments(port, dir) {
        const lines = [
          ...[`port ${port}`, `bind ${host}`, `dir ${dir}`, `requirepass ${ofSentinel}`],
          ...[`sentinel monitor queue ${host} ${primary.port} 2`, `sentinel auth-pass queue ${password}`],
          ...[
            `sentinel down-after-milliseconds queue ${downAfterMs}`,
            'sentinel failover-timeout queue 4000',
            '',
          ],
        ];
        writeFileSync(join(dir, 'sentinel.conf'), lines.join('\n'));
        return [join(dir, 'sentinel.conf'), '--sentinel'];
      },
      greeting: { send: 'PING\r\n', expect: /^-NOAUTH/ },
    },
    {},
  );

test('a Redis under Sentinel', async (t) => {
  function open(server: TestServer, login: string): Redis {
    const redis = new Redis({ host, port: server.port, password: login }).on('error', () => undefined);
    t.after(() => {
      redis.disconnect();
      return server.stop();
    });
    return redis;
  }
  const logins = [
    '--requirepass',
    password,
    '--masterauth',
    password,
    '--repl-diskless-sync-delay',
    '0',
    '--hz',
    '10',
  ];
  const primary = await startRedis({ arguments: logins });
  const replica = await startRedis({ arguments: [...logins, '--replicaof', host, String(primary.port)] });
  const [atPrimary, atReplica] = [open(primary, password), open(replica, password)];
  await until('the replica has synced', async () => /link_status:up/.test(await atReplica.info()));
  const [first, second] = [await startSentinel(primary), await startSentinel(primary)];
  const [atFirst, atSecond] = [open(first, ofSentinel), open(second, ofSentinel)];
  async function masterAt(sentinel: Redis): Promise<Record<string, string | undefined>> {
    const fields = (await sentinel.call('SENTINEL', 'master', 'queue')) as string[];
    return Object.fromEntries(
      fields.flatMap((name, index) => (index % 2 ? [] : [[name, fields[index + 1]]])),
    );
  }
  const atBoth = async (field: string) =>
    [(await masterAt(atFirst))[field], (await masterAt(atSecond))[field]].join();
  await until(
    'they know all',
    async () => `${await atBoth('num-other-sentinels')},${await atBoth('num-slaves')}` === '1,1,1,1',
  );
  const link = {
    server: serverOf(primary, password),
    companion: serverOf(first, ofSentinel),
    signal: t.signal,
  };

  const surveyed = (server: TestServer, passwords: string[]) =>
    adoption.survey({
      ...{ server: serverOf(server, password), login: { password: { text: password } } },
      companion: {
        logins: passwords.map((text) => ({ password: { text } })),
        serverFor: (login: Login) => serverOf(first, login.password?.text),
      },
      secretOf: ({ text }) => ({ name: 'chart', key: text }),
    } as Surveying);

  await t.test("the survey carries over the master name and Sentinel's own password", async () => {
    const survey = await surveyed(primary, ['wrong', ofSentinel]);
    assert.deepEqual(survey?.problems, []);
    assert.deepEqual(redisSpec.parse(survey.spec('1Gi')).sentinel, {
      masterName: 'queue',
      password: { secret: 'chart', secretKey: ofSentinel },
    });
    assert.match(String((await surveyed(primary, ['wrong']))?.problems), /Sentinel refuses/);
    assert.match(String((await surveyed(replica, [ofSentinel]))?.problems), /SENTINEL FAILOVER queue/);
  });

  await t.test('the check accepts it only with the right name and login', async () => {
    async function problems(masterName: string, companion: SourceServer | undefined): Promise<string> {
      const source = { host, adopt: { workloads: ['statefulset/old'], services: ['old'] } };
      const spec = redisSpec.parse({
        shards: 1,
        password: { secret: 'chart' },
        sentinel: { masterName },
        source,
      });
      const settings = { ...settingsOf(spec), hasOwnModules: true, isValkey: true };
      const asked = {
        ...link,
        companion,
        settings,
        version: '99.0.0',
        adoption: { isDump: false, mayRestart: false },
      };
      return (await checkSource(asked as unknown as SourceLink)).problems.join();
    }
    assert.equal(await problems('queue', link.companion), '');
    assert.match(await problems('mymaster', link.companion), /correct spec\.sentinel\.masterName/);
    assert.match(await problems('queue', serverOf(first)), /spec\.sentinel\.password/);
    assert.match(await problems('queue', undefined), /set spec\.sentinel/);
  });

  await t.test('the fence disarms every Sentinel, and another process rearms them', async () => {
    const client = new Redis({ host, port: second.port, password: ofSentinel, retryStrategy: null });
    await client.on('error', () => undefined).subscribe('+switch-master');
    const fence = adoption.fence(link);
    await until('its client is disconnected', () => fence.close().then(() => client.status === 'end'));
    // Armed Sentinels would have failed over by then.
    process.kill(primary.pid, 'SIGSTOP');
    const isSilent = async (sentinel: Redis) =>
      Number((await masterAt(sentinel))['last-ok-ping-reply']) > 2 * downAfterMs;
    await until('both miss the primary', async () => (await isSilent(atFirst)) && isSilent(atSecond));
    process.kill(primary.pid, 'SIGCONT');
    assert.equal(await atBoth('flags'), 'master,master');
    await until('they hear it', async () => !(await isSilent(atFirst)) && !(await isSilent(atSecond)));
    for (const _again of [1, 2]) await adoption.fence(link).open();
    assert.equal(await atBoth('down-after-milliseconds'), `${downAfterMs},${downAfterMs}`);
    assert.equal(await atPrimary.set('open', 'again'), 'OK');
  });

  await t.test('a failover by hand promotes nobody, and holds up the fence', async () => {
    await until('they have asked the replica', async () => {
      const [fields = []] = (await atSecond.call('SENTINEL', 'replicas', 'queue')) as string[][];
      return Number(fields[fields.indexOf('info-refresh') + 1]) < 3000;
    });
    const fence = adoption.fence(link);
    await fence.close();
    assert.equal(await atSecond.call('SENTINEL', 'FAILOVER', 'queue'), 'OK');
    await assert.rejects(fence.close(), /fails over/);
    await until('it has given up', async () => (await atBoth('flags')) === 'master,master');
    assert.equal((await atReplica.role())[0], 'slave');
    await fence.close();
    await fence.open();
  });

  await t.test('if the source dies in the pause, they fail over once they are rearmed', async () => {
    const fence = adoption.fence(link);
    await fence.close();
    await primary.kill9();
    await assert.rejects(fence.open(), { code: 'REDIS_UNREACHABLE' });
    await until('the replica is promoted', async () => (await atReplica.role())[0] === 'master');
  });
});
