import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { connectRedis } from '../../libs/engines/redis/client/client.ts';
import { clientPort } from '../../libs/engines/redis/ports.ts';
import { tenantRules, withAclRules } from '../../libs/engines/redis/users.ts';
import { withReadLimit } from '../../libs/reconciler/read-limit.ts';
import { freshFolder } from '../support/command.ts';
import { startServer } from '../support/servers.ts';
import { loopbackHosts } from '../support/start-script.ts';
import { until } from '../support/wait.ts';

/** On a real server: a tenant reaches only its own names, and keeps no right in an open connection. REDIS_SERVER names another. */

const password = 'only for tests';

function rulesFor(more: string[] = [], keys = ['shop:*']): string[] {
  const { rules = [] } = withAclRules({ name: '', secret: '', access: 'readWrite', keys, channels: keys });
  return [...rules, ...(tenantRules.extraRules ?? []), ...more];
}

/** The commands without a key or channel that a tenant may have. A new one must be judged before it is listed. */
const harmless = new RegExp(
  `^(${[
    'asking|auth|dbsize|discard|echo|exec|hello|info|lolwut|multi|ping|quit|readonly|readwrite|reset|select|unwatch',
    'time|role|lastsave|acl\\|(whoami|cat|genpass)',
    'wait|waitaof|[ps]?(un)?subscribe|s?publish|command(\\|.*)?',
    'client\\|(caching|capa|getname|getredir|help|id|import-source|info|no-touch|reply|setinfo|setname|trackinginfo)',
    'cluster\\|(info|keyslot|myid|nodes|shards|slots)|function\\|(dump|help|list)|script\\|(exists|help|load|show)',
  ].join('|')})$`,
);

type Command = [name: string, arity: number, ...rest: unknown[]];

test('Redis', async (t) => {
  const [host = ''] = loopbackHosts(1);
  const config = join(freshFolder(t), 'redis.conf');
  writeFileSync(config, 'save ""\nprotected-mode no\n');
  const server = await startServer(
    {
      name: 'redis-server',
      variable: 'REDIS_SERVER',
      scheme: 'redis',
      arguments: (port, dir) => [config, '--bind', '127.0.0.1', '--port', String(port), '--dir', dir],
      greeting: { send: 'PING\r\n', expect: /^\+PONG/ },
    },
    {},
  );
  t.after(() => server.stop());
  function open(options: { port: number } | { host: string; username?: string; password?: string }): Redis {
    const redis = new Redis({ ...options, retryStrategy: () => null, maxRetriesPerRequest: 0 });
    t.after(() => redis.disconnect());
    return redis.on('error', () => undefined);
  }
  // A member has a fixed port, so it needs an address of its own.
  const admin = open({ port: server.port });
  await admin.config('SET', 'bind', host);
  await admin.config('SET', 'port', clientPort);
  const connect = () => connectRedis(host, { timeoutMs: 60_000, signal: t.signal });
  const node = connect();
  t.after(() => node.close());
  const setRules = (rules: string[]) => node.setUser('shop', password, '0123456789ab', rules);
  async function logIn(): Promise<Redis> {
    const redis = open({ host, username: 'shop', password });
    await redis.ping();
    return redis;
  }
  const assertEnded = (redis: Redis) => until('the connection has ended', () => redis.status === 'end');

  await t.test("a tenant cannot watch others' keys, or touch their scripts and functions", async () => {
    await setRules(rulesFor());
    const tenant = await logIn();
    for (const line of [
      ...['CLIENT TRACKING ON BCAST', 'SCAN 0', 'SCRIPT DEBUG SYNC', 'SCRIPT KILL', 'SCRIPT FLUSH'],
      ...['FUNCTION LOAD REPLACE code', 'FUNCTION DELETE blog', 'FUNCTION FLUSH', 'FUNCTION RESTORE dump'],
      'ACL SETUSER shop:0123456789ab on',
    ]) {
      const [name = '', ...words] = line.split(' ');
      await assert.rejects(tenant.call(name, ...words), /NOPERM/, line);
    }
    const read = "return redis.call('GET', ARGV[1])";
    assert.equal(await tenant.eval(read, 0, 'shop:cart'), null);
    await assert.rejects(tenant.eval(read, 0, 'blog:post'), /access/);
  });

  await t.test('all its other commands have a key, or are harmless', async () => {
    const all = ((await admin.call('COMMAND')) as Command[]).flatMap((each) => {
      const subcommands = each[9] as Command[];
      return subcommands.length > 0 ? subcommands : [each];
    });
    const allowed: string[] = [];
    for (const [name, arity, ...rest] of all) {
      const keySpecs = rest[6] as [string, string[]][];
      if (keySpecs.some(([, flags]) => !flags.includes('not_key'))) continue;
      const words = name.split('|');
      const filler = Array<string>(Math.abs(arity) - words.length).fill('shop:a');
      if ((await admin.call('ACL', 'DRYRUN', 'shop', ...words, ...filler)) === 'OK') allowed.push(name);
    }
    assert.ok(allowed.includes('ping'));
    assert.deepEqual(
      allowed.filter((name) => !harmless.test(name)),
      [],
    );
  });

  await t.test('a user gets the harmless commands, and keeps its connection when it does', async () => {
    const lines = ['TIME', 'ROLE', 'LASTSAVE', 'ACL WHOAMI', 'ACL CAT', 'ACL GENPASS', 'SUNSUBSCRIBE news'];
    const added = /^\+(time|role|lastsave|acl\|.*|cluster\|myid|s(un)?subscribe)$/;
    for (const access of ['read', 'readWrite'] as const) {
      const { rules = [] } = withAclRules({ name: '', secret: '', access });
      await setRules(rules.filter((rule) => !added.test(rule)));
      const user = await logIn();
      await assert.rejects(user.time(), /NOPERM/);
      await setRules(rules);
      for (const line of lines) {
        const [name = '', ...words] = line.split(' ');
        await user.call(name, ...words);
      }
      await assert.rejects(user.call('ACL', 'USERS'), /NOPERM/);
      await assert.rejects(user.call('CLIENT', 'LIST'), /NOPERM/);
    }
  });

  await t.test('tracking can be allowed, and ends with that right', async () => {
    await setRules(rulesFor(['+client|tracking']));
    const tenant = await logIn();
    await tenant.call('CLIENT', 'TRACKING', 'ON', 'BCAST');
    await setRules(rulesFor());
    await assertEnded(tenant);
  });

  await t.test('MONITOR ends with the right to it', async () => {
    await setRules(rulesFor(['+monitor']));
    const monitor = await (await logIn()).monitor();
    t.after(() => monitor.disconnect());
    await setRules(rulesFor());
    await assertEnded(monitor);
  });

  for (const [what, withdraw] of [
    ['its key', () => setRules(rulesFor())],
    ['the login', () => node.deleteUser('shop')],
  ] as const)
    await t.test(`a blocked command and a subscription end with ${what}`, async () => {
      await setRules(rulesFor([], ['shop:*', 'jobs']));
      const [waiting, subscriber] = [await logIn(), await logIn()];
      await subscriber.subscribe('jobs');
      const popping = assert.rejects(waiting.blpop('jobs', 0));
      await until('it waits', async () => /blocked_clients:1/.test(await admin.info('clients')));
      await withdraw();
      await admin.rpush('jobs', 'secret');
      await popping;
      await assertEnded(subscriber);
      assert.equal(await admin.lpop('jobs'), 'secret');
    });

  await t.test('a new password or a further key ends no connection', async () => {
    await setRules(rulesFor());
    const tenant = await logIn();
    await node.setUser('shop', 'another', 'ba9876543210', rulesFor([], ['shop:*', 'jobs']), password);
    assert.equal(await tenant.llen('jobs'), 0);
    assert.deepEqual((await node.look()).users, { shop: 'ba9876543210' });
  });

  await t.test("an unknown command in the user's own rules is refused", () =>
    assert.rejects(setRules(rulesFor(['-nonsense'])), { code: 'REDIS_REFUSED' }),
  );

  await t.test("a tenant's error codes do not inflate a poll", async () => {
    await setRules(rulesFor());
    const errors = (await logIn()).pipeline();
    for (let code = 0; code < 3000; code++) errors.eval('return { err = ARGV[1] }', 0, `CODE${code} text`);
    await errors.exec();
    await withReadLimit({ maxBytes: 32 * 1024 }, async () => {
      const polled = connect();
      t.after(() => polled.close());
      assert.ok((await polled.look()).version);
    });
  });
});
