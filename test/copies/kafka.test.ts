import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { promisify } from 'node:util';
import { Admin, Producer } from '@platformatic/kafka';
import { backupDriver } from '../../libs/engines/kafka/backup/index.ts';
import { connectKafka } from '../../libs/engines/kafka/client/client.ts';
import { contentsDriver } from '../../libs/engines/kafka/contents.ts';
import { downloads } from '../../libs/engines/kafka/local-programs.ts';
import { backupOfTopics } from '../../libs/engines/kafka/testing/backups.ts';
import { knock } from '../../libs/members/client/socket.ts';
import { checkKnown } from '../../libs/members/contents/known.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';
import { adopted, assertAdoptions, refusalOf } from './adoption.ts';
import {
  assertEqual,
  assertNoticed,
  countKnown,
  differences,
  inMemory,
  knownAround,
  numbers,
  routedTo,
} from './copying.ts';
import { installIn } from './programs.ts';

const timestamp = BigInt(Date.now());

async function serve(t: TestContext, host: string, port: number, more: string[] = []) {
  const { folder, start, output } = scriptedMember(t, host);
  await installIn(folder, 'kafka', downloads, '4.4.0');
  const address = `${host}:${port}`;
  const settings = [
    ...[
      'node.id=1',
      'process.roles=broker,controller',
      `log.dirs=${folder}/log`,
      'controller.listener.names=CONTROLLER',
    ],
    ...[
      `listeners=PLAINTEXT://${address},CONTROLLER://${host}:9093`,
      `controller.quorum.voters=1@${host}:9093`,
    ],
    ...['offsets.topic', 'transaction.state.log'].flatMap((log) => [
      `${log}.replication.factor=1`,
      `${log}.num.partitions=1`,
    ]),
    'transaction.state.log.min.isr=1',
    ...more,
  ];
  writeFileSync(join(folder, 'settings'), settings.join('\n'));
  const java = ['-XX:TieredStopAtLevel=1', '-Xmx512m', '-cp', `${folder}/opt/kafka/libs/*`];
  await start(
    'cd /data; java "$@" kafka.tools.StorageTool format -t copies -c settings && exec java "$@" kafka.Kafka settings',
    java,
    {},
  );
  await until('it listens', async () => (await knock(address, 1000)) === 'accepted', 400_000).catch(() =>
    assert.fail(output()),
  );
  const options = { clientId: 'test', bootstrapBrokers: [address], timeout: 25_000 };
  const [admin, producer] = [new Admin(options), new Producer(options)];
  t.after(() => Promise.all([admin.close(), producer.close()]));
  return {
    admin,
    truncate: (name: string, offset: bigint) =>
      admin.deleteRecords({ topics: [{ name, partitions: [{ partition: 0, offset }] }] }),
    send: (topic: string, key: string, value?: string, at = timestamp) =>
      producer.send({
        messages: [
          {
            topic,
            partition: 0,
            timestamp: at,
            key: Buffer.from(key),
            ...(value && { value: Buffer.from(value) }),
          },
        ],
      }),
    judge: async (act: string) =>
      (
        await promisify(execFile)('java', [
          ...java,
          join(import.meta.dirname, 'KafkaJudge.java'),
          act,
          address,
        ])
      ).stdout.match(/^\[record.*/gm),
  };
}

test('every kind of record, also with two empty header names, is restored and compared', async (t) => {
  const [from = '', to = ''] = loopbackHosts(2);
  const [old, fresh] = await Promise.all([serve(t, from, 9192), serve(t, to, 9092)]);
  await old.admin.createTopics({ topics: ['events', 'empty', 'busy'], partitions: 2 });
  await old.admin.createTopics({
    topics: ['latest'],
    configs: [{ name: 'cleanup.policy', value: 'compact' }],
  });
  const written = await old.judge('write');
  assert.equal(written?.length, 45);
  for (const key of ['a', 'b']) await old.send('latest', key, '1');

  const foreign = { foreign: { port: 9192, username: undefined }, signal: t.signal };
  const source = await contentsDriver.open([from], foreign);
  const copy = await contentsDriver.open(['localhost'], { route: routedTo(to), signal: t.signal });
  // Timestamps repeat and go back, and the restore shifts the offsets.
  for (const n of numbers(40)) await old.send('busy', 'a', String(n), timestamp + BigInt(n - 2 * (n % 3)));
  await old.truncate('busy', 5n);
  const known = await knownAround(source, async () => {
    await old.send('busy', 'a', 'before the backup');
    await backupDriver.fill?.([to], await inMemory(await backupDriver.copy([from], foreign)), {
      signal: t.signal,
    });
    await old.send('busy', 'a', 'after the backup');
  });
  assert.deepEqual(await fresh.judge('read'), written);

  await t.test('a drill compares the messages of topics with retention, until they expire', async (t) => {
    assert.deepEqual(
      ['busy', 'events'].map((topic) => countKnown(known, `partition ${topic}-0`)),
      [35, 45],
    );
    const { differences, equal, unknown } = await checkKnown(known, copy);
    assert.deepEqual([differences, equal], [[], known.ranges.length]);
    assert.deepEqual(
      unknown.filter((name) => name.startsWith('partition')),
      ['partition busy-0'],
    );
    await fresh.truncate('busy', 1n);
    assert.deepEqual((await checkKnown(known, copy)).differences, [
      'partition busy-0 has other contents in the copy',
    ]);
    t.mock.timers.enable({ apis: ['Date'], now: Date.now() + 7 * 86_400_000 });
    assert.deepEqual((await checkKnown(known, copy)).differences, []);
  });
  await old.truncate('busy', 6n);
  await fresh.send('busy', 'a', 'after the backup');

  // Compaction and retention may remove these at any time.
  for (const value of ['2', undefined, '1']) await old.send('latest', 'a', value);
  await old.send('empty', 'a', 'overdue', 1000n);
  await assertEqual(source, copy);
  await assertNoticed(source, copy, 'partition latest-0', {
    change: () => fresh.send('latest', 'a', '2'),
    add: () => fresh.send('latest', 'c', '1'),
    remove: () => Promise.all(['a', 'c'].map((key) => fresh.send('latest', key))),
  });
  await fresh.send('events', 'a', 'extra');
  await fresh.admin.deleteGroups({ groups: ['billing'] });
  assert.partialDeepStrictEqual(await differences(source, copy), [
    'partition events-0 has at least 1 more in the copy',
    'the list of consumer offsets of events has at least 1 fewer in the copy',
  ]);

  await t.test('a permanent refusal ends a restore', () =>
    assert.rejects(
      async () => backupDriver.fill?.([to], backupOfTopics('shop.a', 'shop_a'), { signal: t.signal }),
      {
        code: 'RESTORE_REFUSED',
        message: /collides/,
      },
    ),
  );
});

test('tenancy: ACLs beyond the prefix refuse an adoption, and colliding topics a backup', async (t) => {
  const host = loopbackHosts(1).join();
  const authorizer = 'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';
  const { admin } = await serve(t, host, 9092, [authorizer, 'super.users=User:ANONYMOUS']);
  await admin.createTopics({ topics: ['shop.a', 'shop_a', 'shop.b'] });
  const { users, checkTopics } = connectKafka(host, t.signal);
  await users.keepUser('shop_api', 'known', '1');
  await users.setQuotas('shop_api', { producer_byte_rate: 1 });
  await assertAdoptions(
    users,
    async (name, acl) => {
      await users.changeRights({ given: [`${name} ALLOW ${acl}`], taken: [] });
      await until('the broker has it', async () => (await users.rightsOf?.(name))?.length === 1);
    },
    {
      'READ TOPIC PREFIXED shop.': adopted,
      'READ TOPIC PREFIXED shop': /PREFIXED shop /,
      'READ GROUP LITERAL *': /GROUP/,
      'ALTER CLUSTER LITERAL kafka-cluster': /CLUSTER/,
    },
  );
  assert.equal(await refusalOf(users, 'shop_api'), '');
  const created = ['shop_b', 'shop-b', 'shop.B'].map((name) => ({ name, partitions: 1 }));
  assert.deepEqual([...(await checkTopics({ created, grown: {}, configs: {} })).keys()], ['shop_b']);
  await assert.rejects(backupDriver.copy([host], { signal: t.signal }), { code: 'KAFKA_TOPICS_COLLIDE' });
});
