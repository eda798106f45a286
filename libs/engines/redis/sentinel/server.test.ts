import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { Redis, type RedisOptions } from 'ioredis';
import { freshFolder } from '../../../../test/support/command.ts';
import { createCa, yearFrom } from '../../../certificates/ca.ts';
import { openSentinelServer } from './server.ts';
import type { SentinelSettings } from './settings.ts';

type Options = Omit<RedisOptions, 'replyMapping'>;

const host = '127.0.0.1';

async function serve(t: TestContext, more: Partial<SentinelSettings> = {}) {
  const view = { isDown: false, hasReplica: true };
  const settings = { masterName: 'shop', primaryHost: 'db-primary', replicaHost: 'db-replica', ...more };
  const server = await openSentinelServer(settings, view, { host, port: 0 });
  t.after(() => server.close());
  function open(options: Options = {}): Redis {
    const redis = new Redis({
      host,
      port: server.port,
      retryStrategy: null,
      enableReadyCheck: false,
      ...options,
    });
    t.after(() => redis.disconnect());
    return redis.on('error', () => undefined);
  }
  /** All that it answers to these bytes. */
  const send = (bytes: string): Promise<string> => text(connect({ host, port: server.port }).end(bytes));
  return { server, view, open, send };
}

const addressAt = (redis: Redis): Promise<unknown> =>
  redis.call('SENTINEL', 'get-master-addr-by-name', 'shop');

for (const protocol of [2, 3] as const)
  test(`RESP${protocol}: it names the Services, and publishes a change of the primary`, async (t) => {
    const { server, view, open } = await serve(t);
    const [redis, subscriber] = [open({ protocol, password: 'of the data' }), open({ protocol })];
    const ask = async (...args: string[]) => String(await redis.call('SENTINEL', ...args));
    assert.deepEqual(await addressAt(redis), ['db-primary', '6379']);
    assert.equal(await redis.call('SENTINEL', 'get-master-addr-by-name', 'other'), null);
    await assert.rejects(ask('master', 'other'), /No such master/);
    assert.deepEqual(await redis.role(), ['sentinel', ['shop']]);
    assert.match(await ask('masters'), /^name,shop,ip,db-primary,port,6379,.*flags,master,/);
    assert.match(await ask('slaves', 'shop'), /ip,db-replica,port,6379,.*flags,slave,/);
    assert.match(await ask('sentinels', 'shop'), /ip,db-primary,port,26379,.*ip,db-replica,port,26379,/);
    Object.assign(view, { isDown: true, hasReplica: false });
    assert.match(await ask('master', 'shop'), /flags,s_down,o_down,master,/);
    assert.equal(await ask('replicas', 'shop'), '');

    await subscriber.subscribe('+switch-master');
    await subscriber.psubscribe('+sdown*', `${'*'.repeat(100)}x`, '?switch-*');
    const messages = Promise.all([once(subscriber, 'message'), once(subscriber, 'pmessage')]);
    server.announceSwitch();
    const message = ['+switch-master', 'shop db-primary 6379 db-primary 6379'];
    assert.deepEqual(await messages, [message, ['?switch-*', ...message]]);
    assert.equal(await subscriber.punsubscribe('+sdown*'), 3);
  });

test('commands that would change something are refused', async (t) => {
  const redis = (await serve(t)).open();
  for (const name of ['FAILOVER', 'SET', 'MONITOR', 'REMOVE', 'RESET', 'CONFIG'])
    await assert.rejects(redis.call('SENTINEL', name, 'shop'), /is refused: Quorate decides failovers/);
  for (const name of ['PUBLISH', 'SHUTDOWN', 'SET\r\n+OK'])
    await assert.rejects(redis.call(name, 'a', 'b'), /unknown command/);
  assert.equal(await redis.ping(), 'PONG');
});

test('the login follows its Secret, and outlasts its deletion', async (t) => {
  const folder = freshFolder(t);
  const login = { folder, source: 'the key password of Secret own' };
  await assert.rejects(serve(t, { login }), /Secret own is missing/);
  writeFileSync(join(folder, 'password'), 'first');
  const { open, send } = await serve(t, { login });
  assert.match(
    await send(
      'SENTINEL masters\r\nSUBSCRIBE a\r\nHELLO 3\r\nAUTH wrong\r\nAUTH shop first\r\nHELLO 3 AUTH default no\r\nPING\r\n',
    ),
    /^(-NOAUTH .*\r\n){3}(-WRONGPASS .*\r\n){3}-NOAUTH .*\r\n$/,
  );
  for (const protocol of [2, 3] as const) assert.ok(await addressAt(open({ protocol, password: 'first' })));
  writeFileSync(join(folder, 'password'), 'second');
  const expected = /^-WRONGPASS .*\r\n\+OK\r\n$/;
  assert.match(await send('AUTH first\r\nAUTH second\r\n'), expected);
  rmSync(join(folder, 'password'));
  assert.match(await send('AUTH\r\nAUTH second\r\n'), expected);
});

test('a client with TLS gets the TLS port, and a renewed certificate', async (t) => {
  const folder = freshFolder(t);
  async function issue(): Promise<Options> {
    const ca = await createCa('own', yearFrom(new Date()));
    const { certificate, key } = await ca.issue({ commonName: 'db', usages: ['server'], names: [host] });
    writeFileSync(join(folder, 'tls.crt'), certificate);
    writeFileSync(join(folder, 'tls.key'), key);
    return { tls: { ca: ca.certificate } };
  }
  const options = await issue();
  const [both, only] = [
    await serve(t, { tls: { folder, isOnly: false } }),
    await serve(t, { tls: { folder, isOnly: true } }),
  ];
  assert.deepEqual(await addressAt(both.open()), ['db-primary', '6379']);
  assert.deepEqual(await addressAt(both.open(options)), ['db-primary', '6380']);
  assert.equal(await only.send('PING\r\n'), '-ERR this cluster requires TLS\r\n');
  assert.deepEqual(await addressAt(only.open(await issue())), ['db-primary', '6380']);
});

test('input is bounded', async (t) => {
  const { server, open, send } = await serve(t);
  for (const start of ['*2\r\n$4\r\nECHO\r\n$99999999999\r\n', '*99999999999\r\n', '*-1\r\n', 'PING '])
    assert.match(await send(start + 'x'.repeat(5000)), /^-ERR Protocol error/);
  const channels = Array.from({ length: 33 }, (_, index) => `channel-${index}`);
  await assert.rejects(open().call('SUBSCRIBE', ...channels), /at most 32 subscriptions/);
  // The replies are many times what the sockets can buffer.
  const count = 30_000;
  const greedy = connect({ host, port: server.port });
  greedy.write(`${'SENTINEL sentinels shop\r\n'.repeat(count)}QUIT\r\n`);
  assert.equal(await open().ping(), 'PONG');
  assert.equal((await text(greedy)).split('db-replica:26379').length - 1, count);
});
