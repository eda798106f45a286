import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { globSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { agent } from '../../libs/engines/cassandra/backup/agent.ts';
import { backupDriver } from '../../libs/engines/cassandra/backup/index.ts';
import { schemaOf, statementsFor } from '../../libs/engines/cassandra/backup/schema.ts';
import { openSession } from '../../libs/engines/cassandra/client/session.ts';
import { accessKeeper, defaultSuperuser, makeOwnUser } from '../../libs/engines/cassandra/client/users.ts';
import { configText } from '../../libs/engines/cassandra/config.ts';
import { contentsDriver } from '../../libs/engines/cassandra/contents.ts';
import { downloads } from '../../libs/engines/cassandra/local-programs.ts';
import { ports } from '../../libs/engines/cassandra/pod/start.ts';
import { installDebianPackages } from '../support/install.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';
import { adopted, assertAdoptions, refusalOf } from './adoption.ts';
import { assertEqual, assertNoticed, differences, inMemory, numbers, routedTo } from './copying.ts';
import { installIn } from './programs.ts';

if (spawnSync('/usr/bin/python3', ['-c', 'import cassandra']).status !== 0)
  await installDebianPackages(['python3-cassandra']);

const judge = `import sys
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster
login = PlainTextAuthProvider('cassandra', 'cassandra')
session = Cluster([sys.argv[1]], auth_provider=login, protocol_version=4, connect_timeout=60, schema_metadata_enabled=False).connect('shop')
for table in ['every', 'counted', '"Keys"']:
    print(ascii(list(session.execute('SELECT JSON * FROM ' + table, timeout=60))))`;

async function serve(t: TestContext, host: string, password: string) {
  const helper = scriptedMember(t, host);
  const { folder, start, output } = scriptedMember(t, host);
  await installIn(folder, 'cassandra', downloads, '5.0.9');
  const [bin, conf] = [join(folder, 'opt/cassandra/bin'), join(folder, 'etc/cassandra')];
  execFileSync('sed', ['-i', '-E', `s#/(opt|etc)/cassandra#${folder}&#g`, ...globSync(`${bin}/*`)]);
  const settings = {
    endpoint_snitch: 'SimpleSnitch',
    listen_address: host,
    rpc_address: host,
    write_request_timeout: '60s',
    user_defined_functions_enabled: true,
    seed_provider: [
      { class_name: 'org.apache.cassandra.locator.SimpleSeedProvider', parameters: [{ seeds: host }] },
    ],
    data_file_directories: [join(folder, 'data')],
    ...Object.fromEntries(
      ['commitlog', 'hints', 'saved_caches', 'cdc_raw'].map((name) => [
        `${name}_directory`,
        join(folder, name),
      ]),
    ),
  };
  writeFileSync(join(conf, 'cassandra.yaml'), configText(settings));
  const variables = {
    PATH: `${bin}:${process.env['PATH']}`,
    POD_IP: host,
    CASSANDRA_CONF: conf,
    MEMBERS_PASSWORD: password,
  };
  await start('cd /data; ln -s etc/cassandra conf; exec cassandra', [], variables);
  await helper.start(
    `cd ${folder}; exec /usr/bin/python3 -c "$1" ${ports.snapshots} none`,
    [agent],
    variables,
  );
  const logIn = () =>
    openSession(host, ports.client, { signal: t.signal, user: defaultSuperuser }).catch(() => undefined);
  const session = await until('it serves', logIn, 500_000).catch(() => assert.fail(output()));
  await makeOwnUser(session, password);
  return {
    ...session,
    access: { password, signal: t.signal },
    dump: () => String(execFileSync('/usr/bin/python3', ['-c', judge, host])),
  };
}

const values = Object.entries({
  ascii: "''",
  bigint: '-9223372036854775808',
  blob: '0x00ff',
  boolean: 'true',
  date: "'1969-12-31'",
  decimal: '1.50',
  double: '1e300',
  duration: '1mo2d3ns',
  float: '0.1',
  inet: "'::1'",
  int: '1',
  smallint: '2',
  text: "'é😀'",
  time: "'23:59:59.999999999'",
  timestamp: '1',
  timeuuid: 'now()',
  tinyint: '3',
  uuid: 'uuid()',
  varint: '123456789012345678901234567890',
  'list<int>': '[2, 1, 2]',
  'set<text>': "{'a'}",
  'map<int, text>': "{1: 'a'}",
  'tuple<int, text>': '(1, null)',
  'vector<float, 2>': '[1.0, 2.5]',
  place: "{city: 'a'}",
  'frozen<place>': "{city: 'b'}",
  'int STATIC': '4',
});

test('every type is restored and compared', async (t) => {
  const [from = '', to = ''] = loopbackHosts(2);
  const [old, fresh] = await Promise.all([serve(t, from, 'old'), serve(t, to, 'fresh')]);
  for (const statement of [
    "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}",
    'CREATE TYPE shop.place (city text)',
    `CREATE TABLE shop.every (id int, n int, ${values.map(([type], n) => `c${n} ${type}`)}, PRIMARY KEY (id, n))`,
    "CREATE INDEX by_number ON shop.every (c10) USING 'sai'",
    `INSERT INTO shop.every (id, n, ${values.map((_, n) => `c${n}`)}) VALUES (1, 1, ${values.map(([, value]) => value)})`,
    'INSERT INTO shop.every (id, n, c10) VALUES (2, 1, 1) USING TTL 9000',
    'CREATE TABLE shop.counted (id int PRIMARY KEY, n counter)',
    'UPDATE shop.counted SET n = n + 5 WHERE id = 1',
    'CREATE TABLE shop."Keys" (z int, a int, n int, PRIMARY KEY ((z, a), n))',
    ...numbers(450).map((n) => `INSERT INTO shop."Keys" (z, a, n) VALUES (${n % 20}, 0, ${n})`),
    'CREATE ROLE ann',
    'GRANT SELECT ON shop.every TO ann',
  ])
    await old.query(statement);

  await backupDriver.fill?.([to], await inMemory(await backupDriver.copy([from], old.access)), fresh.access);
  assert.equal(fresh.dump(), old.dump());
  const source = await contentsDriver.open([from], old.access);
  const copy = await contentsDriver.open(['localhost'], { ...fresh.access, route: routedTo(to) });
  await assertEqual(source, copy);
  for (const id of [1, 9])
    for (const what of ['id', 'count(*)'])
      assert.equal(await copy.holds?.(`SELECT ${what} FROM every WHERE id = ${id}`, 'shop'), id === 1);
  await assertNoticed(source, copy, 'table shop.counted', {
    change: () => fresh.query('UPDATE shop.counted SET n = n + 1 WHERE id = 1'),
    add: () => fresh.query('UPDATE shop.counted SET n = n + 1 WHERE id = 2'),
    remove: () => fresh.query('DELETE FROM shop.counted WHERE id IN (1, 2)'),
  });
  // As if it had expired. The range that a drill checks stays equal.
  await fresh.query('DELETE FROM shop.every WHERE id = 2');
  await fresh.query('DROP INDEX shop.by_number');
  assert.deepEqual(await differences(source, copy), [
    'index shop.by_number is missing in the copy',
    'table shop.counted has at least 1 fewer in the copy',
    'table shop.every has at least 1 fewer in the copy',
  ]);
});

test('tenancy: only a role within the prefix is adopted, and a revocation reaches its sessions', async (t) => {
  const host = loopbackHosts(1).join();
  const session = await serve(t, host, 'known');
  const [{ query }, admin] = [session, accessKeeper((run) => run(session))];
  await query(
    "CREATE KEYSPACE shop_old WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
  );
  await query('CREATE TABLE shop_old.t (n int PRIMARY KEY)');
  await assertAdoptions(admin, (name, cql) => query(`CREATE ROLE ${name}`).then(() => query(cql)), {
    'GRANT SELECT ON shop_old.t TO NAME': adopted,
    'ALTER ROLE NAME WITH SUPERUSER = true': /SUPERUSER/,
    'GRANT SELECT ON ALL KEYSPACES TO NAME': /SELECT on data/,
    'GRANT ALTER ON ROLE quorate TO NAME': /roles.quorate/,
    'GRANT quorate TO NAME': /the role quorate/,
  });
  await query('CREATE ROLE shop_api');
  await admin.keepUser('shop_api', 'known', '0'.repeat(12));
  await admin.keepGrants('shop_api', [{ database: 'shop_old', access: 'read' }], '1'.repeat(12));
  assert.equal(await refusalOf(admin, 'shop_api'), '');
  const user = { name: 'shop_api', password: 'known' };
  const own = await until(
    'it logs in',
    () => openSession(host, ports.client, { signal: t.signal, user }).catch(() => undefined),
    60_000,
  );
  const read = (): Promise<string> => own.query('SELECT * FROM shop_old.t').then(() => 'read', String);
  assert.equal(await read(), 'read');
  const may = (cql: string, is: boolean) =>
    until(
      `${cql}: ${is}`,
      async () =>
        (await own.query(cql).then(
          () => true,
          () => false,
        )) === is,
    );
  const create =
    "CREATE KEYSPACE IF NOT EXISTS shop_new WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}";
  await admin.keepOptions('shop_api', { superuser: true });
  await may('LIST ROLES OF quorate', true);
  await admin.keepOptions('shop_api', { createDatabases: true });
  await Promise.all([may('LIST ROLES OF quorate', false), may(create, true)]);
  await admin.keepOptions('shop_api', {});
  await may(create, false);
  for (const cql of [
    `DROP ROLE "shop_api:${'1'.repeat(12)}"`,
    `CREATE ROLE "shop_api:${'2'.repeat(12)}"`,
    'GRANT MODIFY ON KEYSPACE shop_old TO shop_api',
    'SELECT * FROM system_auth.roles',
  ])
    await assert.rejects(own.query(cql), /permission|privileges|not authorized/i, cql);

  // A restore runs what DESCRIBE returns as the superuser.
  const body = 'return 1; //$$; CREATE ROLE planted; //';
  await query(`CREATE FUNCTION shop_old.f() CALLED ON NULL INPUT RETURNS int LANGUAGE java AS '${body}'`);
  const described = (await schemaOf(session)).described.filter((text) => text.includes(body));
  const [restoring = '', ...more] = statementsFor({ described, graceSeconds: {}, grants: [] }).before;
  assert.deepEqual([described.length, more], [1, []]);
  await assert.rejects(query(restoring), /CREATE/);
  assert.deepEqual(await query("SELECT role FROM system_auth.roles WHERE role = 'planted'"), []);

  await admin.keepGrants('shop_api', [], '1'.repeat(12));
  await may('SELECT * FROM shop_old.t', false);
  await admin.keepGrants('shop_api', [{ database: 'shop_old', access: 'read' }], '1'.repeat(12));
  await may('SELECT * FROM shop_old.t', true);
  await admin.endUser('shop_api');
  await until('it is refused', async () => /permission|Unauthorized|exist/i.test(await read()), 60_000);
});
