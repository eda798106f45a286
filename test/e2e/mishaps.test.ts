import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { BSON, MongoClient } from 'mongodb';
import { createConnection } from 'mysql2/promise';
import { speakTo } from '../../libs/engines/kafka/connection.ts';
import { ofTopic, settingsOf } from '../../libs/engines/kafka/topic-requests.ts';
import { int, openSession, text, types } from '../../libs/engines/zookeeper/session.ts';
import { mergePatch } from '../../libs/kube/merge-patch.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { entriesOf } from '../../libs/members/password.ts';
import { allLives, chosenLives, inGate } from './lives/all.ts';
import { restoreCopy } from './lives/copy.ts';
import { chapters, storyteller } from './lives/life.ts';
import { addressesOf, type Living, living, watchedLife } from './lives/living.ts';
import { conditionOf, openStage } from './stage.ts';
import { containerOf, isReady } from './watched.ts';

/** What users and DBAs do to their databases, on real servers. `LIFE` chooses engines. */

const chosen = chosenLives().map(([name]) => name);
const seen = await openStage();
const { stage, watched } = seen;

const ipOf = (pod: KubeObject) => addressesOf([pod], 0)[0]?.slice(0, -2) ?? '';
const shell = (pod: string, script: string, ...args: string[]) =>
  stage.kubectl('exec', pod, '--', 'sh', '-c', script, 'sh', ...args);
const says = ({ until, resource }: Living, type: string, pattern: RegExp) =>
  until(`${type} says ${pattern}`, () => {
    const { reason, message } = conditionOf(resource(), type) ?? {};
    return pattern.test(`${reason}: ${message}`);
  });
const awkward = (file: string) => readFileSync(`test/e2e/awkward/${file}`, 'utf8');

/** One cluster, to which the phases happen in order. */
function story(
  name: string,
  change: object,
  tell: (cluster: Living, phase: ReturnType<typeof storyteller>) => void,
  open = living,
) {
  describe(name, { concurrency: 1, skip: !chosen.includes(name) && 'not in LIFE' }, () => {
    const cluster = open(
      seen,
      name,
      mergePatch(inGate(allLives[name] ?? assert.fail(name)), change) as Living['life'],
    );
    const phase = storyteller();
    phase('it is created', () => chapters['it is created'](cluster));
    tell(cluster, phase);
    phase('no acknowledged write is lost', async () => {
      await cluster.finish();
      await cluster.remove();
    });
  });
}

story(
  'postgres',
  { spec: { version: allLives['postgres']?.upgrade.version, config: { wal_level: 'logical' } } },
  (cluster, phase) => {
    const { leader, pods, pod, rests, patch, until, loses, life } = cluster;
    const sql = (statement: string, on = leader()) =>
      shell(on, 'printf %s "$1" | psql -qtAX -v ON_ERROR_STOP=1', statement);
    const replica = () => pods().find(({ metadata }) => metadata.name !== leader())?.metadata.name ?? '';
    const database = `dbname='données 数据 \\'x\\''`;
    /** Without what differs from dump to dump. */
    const dumpOf = async (on: string) => {
      const script =
        'PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"; pg_dumpall --globals-only --no-role-passwords; pg_dump --create "$1"';
      return (await shell(on, script, database))
        .split('\n')
        .filter((line) => !/^(--|\\(un)?restrict|$)/.test(line));
    };

    phase('a DBA changes the password of postgres: it stays, and failover works', async () => {
      await sql(`ALTER ROLE postgres PASSWORD 'mine'`);
      const before = leader();
      await chapters['a pod is lost: it returns with its data'](cluster);
      assert.notEqual(leader(), before);
      assert.equal(
        (await shell(leader(), `PGPASSWORD=mine psql -h "$1" -tAc 'SELECT 1'`, ipOf(pod(leader())))).trim(),
        '1',
      );
    });

    phase(
      "Quorate's role is dropped, or changed: the primary puts it back, and stays the primary",
      async () => {
        const before = leader();
        const isBack = `SELECT rolsuper AND rolcanlogin FROM pg_roles WHERE rolname = 'quorate-admin'`;
        for (const harm of [
          'DROP ROLE "quorate-admin"',
          `ALTER ROLE "quorate-admin" NOSUPERUSER PASSWORD 'other'`,
        ]) {
          await sql(harm);
          await until('it is back', async () => (await sql(isBack)).trim() === 't');
        }
        await rests(3);
        assert.equal(leader(), before);
      },
    );

    phase('a refused setting reaches no pod that restarts', async () => {
      await patch({ config: { work_mem: '32mb' } });
      await says(cluster, 'Blocked', /^SettingsRefused: .*work_mem/);
      for (const { metadata } of pods().slice(0, 2)) {
        await loses(`pod/${metadata.name}`);
        await until(
          'all are ready',
          () =>
            pods().filter(isReady).length === 3 &&
            watched.decisions('postgres').at(-1)?.plan?.reason === 'SettingsRefused',
        );
      }
      await says(cluster, 'SpecApplied', /^SettingsRefused/);
    });

    phase('settings arrive as typed', async () => {
      await patch({
        config: {
          work_mem: null,
          TimeZone: 'Europe/Berlin',
          log_line_prefix: '%m \\',
          'my.pattern': '^\\d+$',
        },
      });
      await rests(3);
      assert.equal(
        await sql('SHOW timezone; SHOW log_line_prefix; SHOW my.pattern'),
        'Europe/Berlin\n%m \\\n^\\d+$\n',
      );
    });

    phase('a logical slot is warned of', async () => {
      await sql(`SELECT pg_create_logical_replication_slot('cdc', 'pgoutput')`);
      await says(cluster, 'SlotsSurviveFailover', /slots cdc\./);
      await sql(`SELECT pg_drop_replication_slot('cdc')`);
    });

    let dump: string[] = [];
    phase('awkward data comes back from a backup', async () => {
      for (const { metadata } of pods())
        await shell(metadata.name, 'install -d -m 700 -o "$(stat -c %u /data/db)" "/data/table space"');
      await sql(awkward('postgres.sql'));
      dump = await dumpOf(leader());
      assert.ok(dump.some((line) => line.includes('🐘')));
      const copy = await restoreCopy(cluster);
      await copy.verify();
      for (const { metadata } of watched.pods(copy.name)) assert.deepEqual(await dumpOf(metadata.name), dump);
      await stage.kubectl('delete', cluster.kind, copy.name, '--wait=false');
    });

    phase('and a replica is cloned again, over its old tablespace', async () => {
      const name = replica();
      const container = containerOf(pod(name));
      await shell(
        name,
        'echo copy >/data/anew; chmod 666 /data/anew; kill -9 "$(head -n 1 /data/db/postmaster.pid)"',
      ).catch(() => undefined);
      await until(`${name} starts again`, () => containerOf(pod(name)) !== container);
      await rests(3);
      assert.deepEqual(await dumpOf(name), dump);
    });

    phase('and a major upgrade carries it', async () => {
      const { version } = life.inGate as { version: string };
      await patch({ version });
      await until(
        `all run ${version}`,
        () =>
          pods().length === 3 &&
          pods().every((each) => JSON.stringify(each['spec']).includes(`:${version}"`)),
      );
      await rests(3);
      // Another pg_dump sets other things first, says who has granted a role, and spells ALTER otherwise.
      const essence = (lines: string[]) =>
        lines
          .filter(
            (line) =>
              !/^(SET |GRANT readers TO|CREATE DATABASE|CREATE TYPE .*RANGE| +SELECT | +FROM )/.test(line),
          )
          .map((line) => line.replace(/ +/g, ' ').replace(/^ALTER (SEQUENCE|VIEW) /, 'ALTER TABLE '))
          .sort();
      assert.deepEqual(essence(await dumpOf(leader())), essence(dump));
    });
  },
);

const withLineBreak = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'by-echo' },
  stringData: { password: 's3cret\n' },
};

story(
  'session',
  { needs: [withLineBreak], spec: { password: { secret: 'by-echo' }, config: { 'syslog-ident': 'my app' } } },
  (cluster, phase) => {
    const { leader, pod, rests } = cluster;
    async function onPrimary<Result>(run: (redis: Redis) => Promise<Result>): Promise<Result> {
      const redis = new Redis({ host: ipOf(pod(leader())), password: 's3cret\n', retryStrategy: () => null });
      return run(redis).finally(() => redis.disconnect());
    }
    /** Members that any reconcile has seen as the primary since the first phase. */
    const failovers = () =>
      watched
        .decisions('session')
        .flatMap(({ steps }) => steps.filter(({ step, outcome }) => step === 'lead' && outcome === 'done'))
        .length - 1;

    phase('a setting with a space is one value', async () => {
      assert.deepEqual(await onPrimary((redis) => redis.config('GET', 'syslog-ident')), [
        'syslog-ident',
        'my app',
      ]);
    });

    phase('a script of 15 s causes no failover', async () => {
      const script = `redis.call('SET', 'first', 1) local begun = redis.call('TIME')[1]
      while redis.call('TIME')[1] - begun < 15 do end return redis.call('SET', 'last', 1)`;
      await Promise.all([
        onPrimary((redis) => redis.eval(script, 0)),
        says(cluster, 'Degraded', /^MemberBusy: .*BUSY/),
      ]);
      await rests(2);
      assert.deepEqual(
        [await onPrimary((redis) => redis.mget('first', 'last')), failovers()],
        [['1', '1'], 0],
      );
    });

    phase('nor do exhausted connections or another password, and the status names each', async () => {
      await onPrimary(async (redis) => {
        for (const [setting, bad, good, pattern] of [
          ['maxclients', '1', '1000', /^MemberBusy: .*max number of clients/],
          ['requirepass', 'mine', 's3cret\n', /^LoginRefused: .*WRONGPASS/],
        ] as const) {
          await redis.config('SET', setting, bad);
          await says(cluster, 'Degraded', pattern);
          await redis.config('SET', setting, good);
          await rests(2);
        }
      });
      assert.equal(failovers(), 0);
    });

    phase('a password that ends in a line break does for a backup', async () => {
      const copy = await restoreCopy(cluster);
      await copy.verify();
      const [restored = assert.fail()] = watched.pods(copy.name);
      const redis = new Redis({ host: ipOf(restored), password: 's3cret\n' });
      assert.equal(await redis.get('last').finally(() => redis.disconnect()), '1');
    });
  },
  watchedLife,
);

story(
  'mysql',
  { spec: { members: 1 }, members: 1, copy: { spec: { members: 2 }, members: 2 } },
  (cluster, phase) => {
    const { pods, pod, leader, until, rests } = cluster;
    const asRoot = (on: KubeObject) =>
      createConnection({
        host: ipOf(on),
        user: 'root',
        password: 'known to the test',
        multipleStatements: true,
        ssl: { rejectUnauthorized: false },
      });
    async function sql(statement: string, on = pod(leader())) {
      const client = await asRoot(on);
      return client
        .query(statement)
        .then(([rows]) => rows)
        .finally(() => client.destroy());
    }

    phase("Quorate's account is dropped: the member puts it back without a restart", async () => {
      const containers = pods().map(containerOf);
      await sql(`DROP USER quorate@'%'`);
      await until('it is back', async () =>
        JSON.stringify(await sql(`SELECT user FROM mysql.user`)).includes('quorate'),
      );
      await rests(1);
      assert.deepEqual(pods().map(containerOf), containers);
    });

    phase('clients take all connections: Quorate still gets in, and the pod stays ready', async () => {
      const holders = [await asRoot(pod(leader()))];
      await holders[0]?.query('SET GLOBAL max_connections = 10');
      for (let more = true; more; )
        more = await asRoot(pod(leader())).then(
          (each) => holders.push(each) > 0,
          () => false,
        );
      const begun = watched.decisions('mysql').length;
      // Longer than a probe and a poll take.
      await sleep(22_000);
      await stage.kubectl('annotate', cluster.kind, 'mysql', 'wake=up');
      await until('it is reconciled', () => watched.decisions('mysql').length > begun);
      assert.deepEqual(
        [
          ...new Set(
            watched
              .decisions('mysql')
              .slice(begun)
              .map(({ plan }) => plan?.reason),
          ),
        ],
        ['Healthy'],
      );
      await holders[0]?.query('SET GLOBAL max_connections = DEFAULT');
      for (const each of holders) each.destroy();
    });

    phase('awkward data comes back from a backup, also on a member that is cloned', async () => {
      await sql(awkward('mysql.sql'));
      const table = 'a_name_of_exactly_sixty_four_characters_which_is_the_most_xxxxxx';
      const all = `USE \`données 数据\`; SELECT *, hidden, twice(2) FROM ${table}; TABLE \`vüe\` ORDER BY id; TABLE tree; SHOW CREATE TABLE parted;
      SELECT column_name, column_type, collation_name, extra FROM information_schema.columns WHERE table_schema = DATABASE() ORDER BY 1, 2;
      SELECT index_name, index_type FROM information_schema.statistics WHERE table_schema = DATABASE() ORDER BY 1, 2;
      SELECT name FROM information_schema.innodb_tablespaces WHERE space_type = 'General' ORDER BY 1;
      SELECT routine_name, TRIM(TRAILING ';' FROM routine_definition) AS body FROM information_schema.routines WHERE routine_schema = DATABASE() ORDER BY 1;
      SELECT TRIM(TRAILING ';' FROM action_statement) AS body FROM information_schema.triggers WHERE trigger_schema = DATABASE();
      SELECT event_name, starts FROM information_schema.events; SHOW CREATE VIEW \`vüe\`;
      SHOW GRANTS FOR 'rôle''s'@'10.%' USING readers; SHOW CREATE USER 'rôle''s'@'10.%'`;
      const contentOf = async (on: KubeObject) => ((await sql(all, on)) as unknown[]).slice(1);
      const before = await contentOf(pod(leader()));
      const copy = await restoreCopy(cluster);
      await copy.verify();
      for (const each of watched.pods(copy.name)) assert.deepEqual(await contentOf(each), before);
    });
  },
  watchedLife,
);

const ownFolder = { storage: { wiredTiger: { engineConfig: { directoryForIndexes: true } } } };

story('mongodb', { spec: { config: ownFolder } }, (cluster, phase) => {
  const { pod, leader, patch, rests } = cluster;
  async function on<Result>(
    member: KubeObject,
    run: (client: MongoClient) => Promise<Result>,
  ): Promise<Result> {
    const { members: password = '' } = entriesOf(
      await stage.get('secret', member.metadata.name.replace(/\d+$/, 'password')),
    );
    const client = new MongoClient(`mongodb://${ipOf(member)}`, {
      directConnection: true,
      readPreference: 'secondaryPreferred',
      auth: { username: '__system', password },
      authSource: 'local',
    });
    return run(client).finally(() => client.close());
  }
  const name = 'données';

  async function fill(client: MongoClient): Promise<void> {
    const db = client.db(name);
    const series = await db.createCollection('series', {
      timeseries: { timeField: 'at', metaField: 'of' },
      expireAfterSeconds: 1e9,
    });
    await series.insertOne({ at: new Date(), of: { a: 1 }, value: 2 });
    await series.createIndexes([{ key: { 'of.a': 1 } }, { key: { value: -1 }, name: 'by value' }]);
    const odd = await db.createCollection('a/b %c.ü', {
      collation: { locale: 'de' },
      validator: { n: { $exists: true } },
    });
    await odd.insertOne({
      n: BSON.Long.MAX_VALUE,
      d: new BSON.Decimal128('1.10'),
      b: new BSON.Binary(Buffer.from([0])),
      r: /x/i,
    });
    await odd.createIndexes([
      { key: { n: 1 }, unique: true, partialFilterExpression: { n: { $gt: 0 } } },
      { key: { at: 1 }, expireAfterSeconds: 5, hidden: true },
      { key: { place: '2dsphere' } },
      { key: { 'any.$**': 1 } },
      { key: { words: 'text' }, collation: { locale: 'simple' } },
    ]);
    await db.collection('数'.repeat(70)).insertOne({ long: true });
    await db.createCollection('capped', { capped: true, size: 4096, max: 3 });
    await db.createCollection('clustered', { clusteredIndex: { key: { _id: 1 }, unique: true } });
    await db.createCollection('vüe', { viewOn: 'capped', pipeline: [{ $match: {} }] });
    await db.collection('system.js').insertOne({ value: new BSON.Code('function () {}') });
    await client.db('admin').collection('own').insertOne({ in: 'admin' });
    await db.command({
      createRole: 'rôle',
      privileges: [{ resource: { db: name, collection: 'capped' }, actions: ['find'] }],
      roles: [],
    });
    await db.command({ createUser: 'üser', pwd: 'secret', roles: ['rôle'] });
  }

  async function contentOf(client: MongoClient): Promise<string[]> {
    const db = client.db(name);
    const found: unknown[] = [await client.db('admin').collection('own').find().toArray()];
    for (const { name: each, type, options } of await db
      .listCollections({ name: { $not: /^system\.(views|buckets)/ } }, { nameOnly: false })
      .toArray()) {
      const indexes = type === 'view' ? [] : await db.collection(each).indexes();
      found.push(
        [each, options, await db.collection(each).find().toArray()],
        ...indexes.map((index) => [each, Object.entries(index).sort()]),
      );
    }
    found.push((await db.command({ usersInfo: 'üser', showPrivileges: true }))['users']);
    return found.map((each) => BSON.EJSON.stringify(each)).sort();
  }

  phase(
    'awkward data comes back from a backup, with indexes in a folder of their own, also on a member that syncs',
    async () => {
      await on(pod(leader()), fill);
      const before = await on(pod(leader()), contentOf);
      const copy = await restoreCopy(cluster);
      await copy.verify();
      for (const each of watched.pods(copy.name)) assert.deepEqual(await on(each, contentOf), before);
      await stage.kubectl('delete', cluster.kind, copy.name, '--wait=false');
    },
  );

  phase('no step-down is tried while all secondaries have priority 0', async () => {
    const primary = leader();
    const givePriority = (priority: number) =>
      on(pod(primary), async (client) => {
        const { config } = await client.db('admin').command({ replSetGetConfig: 1 });
        for (const member of config.members)
          if (!member.host.startsWith(`${primary}.`)) member.priority = priority;
        await client.db('admin').command({ replSetReconfig: { ...config, version: config.version + 1 } });
      });
    await givePriority(0);
    await patch({ config: { operationProfiling: { slowOpThresholdMs: 200 } } });
    await says(cluster, 'Blocked', /priority 0/);
    assert.ok(
      watched.decisions('mongodb').every(({ steps }) => steps.every(({ step }) => step !== 'handOver')),
    );
    await givePriority(1);
    await rests(3);
  });
});

story(
  'kafka',
  { spec: { members: 1 }, members: 1 },
  (cluster, phase) => {
    const { pods, patch, until, rests, life } = cluster;
    const retention = () =>
      speakTo(
        ipOf(pods()[0] ?? assert.fail()),
        AbortSignal.timeout(5000),
        undefined,
      )(life.port, async (connection, kafka) => {
        const asked = [
          { resourceType: ofTopic, resourceName: 'orders', configurationKeys: ['retention.ms'] },
        ];
        return (await settingsOf(connection, kafka, asked)).get('orders retention.ms');
      });

    phase('a topic with a misspelt setting holds up no other', async () => {
      await patch({
        topics: [
          { name: 'bad', config: { 'retentoin.ms': 1 } },
          { name: 'orders', partitions: 2, config: { 'retention.ms': 1000 } },
        ],
      });
      await until('the good edit is done', async () => (await retention()) === '1000');
      await says(cluster, 'Blocked', /retentoin\.ms/);
    });

    phase('a setting that leaves the spec returns to its default', async () => {
      await patch({ topics: [{ name: 'orders', partitions: 2 }] });
      await rests(1);
      assert.equal(await retention(), String(7 * 86_400_000));
    });
  },
  watchedLife,
);

story('zookeeper', {}, (cluster, phase) => {
  phase('a session ends that has 12,000 ephemeral nodes with long paths', async () => {
    const primary = cluster.leader();
    const open = () => openSession(ipOf(cluster.pod(primary)), 2181, AbortSignal.timeout(240_000));
    const session = await open();
    const everybody = Buffer.concat([int(1), int(31), text('world'), text('anyone')]);
    const pathOf = (number: number) => text(`/${String(number).padStart(200, 'x')}`);
    for (let from = 0; from < 12_000; from += 200)
      await Promise.all(
        Array.from({ length: 200 }, async (_, index) => {
          const { code } = await session.request(
            types.create,
            Buffer.concat([pathOf(from + index), text(''), everybody, int(1)]),
          );
          assert.equal(code, 0);
        }),
      );
    session.close();
    await cluster.until('they are gone', async () => {
      const other = await open();
      return (
        (
          await other
            .request(types.getData, Buffer.concat([pathOf(0), Buffer.alloc(1)]))
            .finally(() => other.close())
        ).code === -101
      );
    });
    await cluster.servesAll();
    await cluster.rests(3);
    assert.equal(cluster.leader(), primary);
  });
});

test('a Postgres and a Redis of one name: the advice is another name', {
  skip: !chosen.includes('session'),
}, async () => {
  const apply = (kind: string, spec: object) =>
    stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name: 'same' }, spec });
  const first = watchedLife(seen, 'same', inGate(allLives['session'] ?? assert.fail()));
  await chapters['it is created'](first);
  await apply('Postgres', { members: 1 });
  await first.until('the second one is blocked', async () =>
    /What you can do: create the cluster under another name;/.test(
      conditionOf(await stage.get('postgreses', 'same'), 'Blocked')?.message ?? '',
    ),
  );
  await stage.kubectl('delete', 'postgreses,redises', 'same', '--wait=false');
});
