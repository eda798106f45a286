import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after } from 'node:test';
import { createConnection } from 'mysql2/promise';
import { startWriter, type Writer } from '../../support/writer.ts';
import { canary } from '../canary.ts';
import {
  command,
  loseSourcePod,
  replicating,
  sourceSays,
  sourceStatusOf,
  startStatefulSet,
} from '../lifecycles/following.ts';
import { sequentialPhases } from '../lifecycles/lifecycle.ts';
import { connectServer as connect, mysqlLifecycle, onPrimary } from '../lifecycles/mysql.ts';
import { addressesOf, watchedCluster } from '../lifecycles/running-cluster.ts';
import { conditionOf, openStage } from '../stage.ts';

/** A plain StatefulSet of MySQL is migrated under a writer. */

const seen = await openStage();
const { stage } = seen;
const cluster = watchedCluster(seen, 'shop', mysqlLifecycle);
const { spec, needs = [] } = mysqlLifecycle;
const phase = sequentialPhases();

const rootPassword = 'known to the test';
const moverPassword = `${canary}"#\\?`;

const start = `mysqld --no-defaults --user=root --datadir=/data/db --initialize-insecure
echo "CREATE USER root IDENTIFIED BY '${rootPassword}'; GRANT ALL ON *.* TO root WITH GRANT OPTION;" >/data/init.sql
exec mysqld --no-defaults --user=root --datadir=/data/db --init-file=/data/init.sql --skip-name-resolve \
  --performance-schema=OFF --gtid-mode=ON --enforce-gtid-consistency=ON`;

/** The account lacks RELOAD, as on a managed service. The table `big` makes the first copy last. */
const content = `${readFileSync('test/e2e/mishaps/mysql.sql', 'utf8')}
CREATE USER mover IDENTIFIED BY ?;
GRANT SELECT, SHOW VIEW, TRIGGER, EVENT, PROCESS, LOCK TABLES, REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO mover;
CREATE DATABASE app;
CREATE TABLE app.keyless (a INT);
SET cte_max_recursion_depth = 200000;
CREATE TABLE app.big (id INT PRIMARY KEY, text CHAR(64), INDEX (text)) WITH RECURSIVE n AS
  (SELECT 1 AS id UNION ALL SELECT id + 1 FROM n WHERE id < 200000) SELECT id, SHA2(id, 256) AS text FROM n;
CREATE DEFINER = root@localhost VIEW app.counted AS SELECT COUNT(*) AS found FROM app.big;
CREATE EVENT app.runs ON SCHEDULE EVERY 1 DAY DO DO 1;`;

let source = '';
let writer: Writer;
after(() => writer?.stop());

async function sql(endpoint: string, text: string, user = 'root', password = rootPassword): Promise<unknown> {
  const [host = ''] = endpoint.split(':');
  const ssl = { rejectUnauthorized: false };
  const client = await createConnection({
    host,
    user,
    password,
    ssl,
    multipleStatements: true,
    rowsAsArray: true,
  });
  return client
    .query(text)
    .then(([rows]) => rows)
    .finally(() => client.destroy());
}

const endpoints = (): string[] => addressesOf(cluster.pods(), 3306);
const primary = (): string => addressesOf([cluster.pod(cluster.leader())], 3306).join();

/** Every member gets a write that the source takes from now on. */
async function allFollow(id: number): Promise<void> {
  await sql(source, `INSERT INTO app.keyless VALUES (${id})`);
  const has = (endpoint: string) =>
    sql(endpoint, `SELECT a FROM app.keyless WHERE a = ${id}`).then(String, () => '');
  await cluster.until('all members have it', async () =>
    (await Promise.all(endpoints().map(has))).every((found) => found === String(id)),
  );
  for (const endpoint of endpoints())
    await assert.rejects(sql(endpoint, 'INSERT INTO app.keyless VALUES (0)'), /super-read-only/);
}

phase('the check refuses a table without a primary key, and no member is created', async () => {
  const container = {
    image: `docker.io/library/mysql:${(spec as { version: string }).version}`,
    command: ['sh', '-ec', start],
  };
  source = addressesOf([await startStatefulSet(stage, 3306, container)], 3306).join();
  await sql(
    source,
    content.replace('BY ?', () => `BY '${moverPassword.replace('\\', '\\\\')}'`),
  );
  writer = startWriter({ endpoints: () => [source], connect, prefix: 'old/', betweenWritesMs: 20 });
  const stringData = { username: 'mover', password: moverPassword };
  for (const object of [
    ...needs,
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'old' }, stringData },
  ])
    await stage.apply(object);
  await cluster.apply({ ...spec, databases: [{ name: 'later' }], source: { host: 'old', secret: 'old' } });
  await sourceSays(cluster, /needs a primary key: add one to app\.keyless$/);
  assert.deepEqual(cluster.claims(), []);
  await sql(source, 'ALTER TABLE app.keyless ADD PRIMARY KEY (a)');
});

phase('the first copy survives the loss of the source pod, and all members are read-only', async () => {
  await sourceSays(cluster, /copying table [1-9]/);
  await loseSourcePod(cluster);
  assert.equal(conditionOf(cluster.resource(), 'Available')?.status, 'False');
  await replicating(cluster, 'Streaming');
  await cluster.settles(3);
  await allFollow(1);
  assert.match(sourceStatusOf(cluster).skipped?.join() ?? '', /root@localhost/);
  assert.ok(!JSON.stringify(await stage.list('pod')).includes('#\\\\?'), 'no pod has the password');
  console.log(
    `pause mysql, the source's writer during the copy: ${(writer.takePauseMs() / 1000).toFixed(1)} s`,
  );
});

phase('replication continues after a failover and a switchover', async () => {
  const lost = cluster.leader();
  await cluster.loses(`pod/${lost}`);
  await cluster.until('another member is primary', () => cluster.leader() !== lost);
  await cluster.settles(3);
  await allFollow(2);
  await stage.kubectl('annotate', cluster.kind, cluster.name, `quorate.io/switchover-to=${lost}`);
  await cluster.until('the first member is primary again', () => cluster.leader() === lost);
  await allFollow(3);
});

phase('the promotion waits for the writer, and loses no write, account or event', async () => {
  await sql(
    source,
    `CREATE USER late IDENTIFIED BY 'late'; GRANT SELECT ON app.* TO late; CREATE USER quorate`,
  );
  const promoted = command(cluster, 'promote', 'planned');
  await sourceSays(cluster, /stop its clients/);
  await writer.stop();
  assert.match(await promoted, /^done/);
  console.log(`pause mysql, promotion after ${writer.acknowledged()} writes: ${await promoted}`);
  await writer.verify(endpoints());
  assert.match(sourceStatusOf(cluster).skipped?.join() ?? '', /not compared: JSON in/);
  assert.equal(String(await sql(primary(), 'TABLE app.counted', 'late', 'late')), '200000');
  const table = '`données 数据`.a_name_of_exactly_sixty_four_characters_which_is_the_most_xxxxxx';
  for (const query of [`TABLE ${table}`, "SHOW GRANTS FOR 'rôle''s'@'10.%'"])
    assert.deepEqual(await sql(primary(), query), await sql(source, query));
  const events = 'SELECT event_name, status FROM information_schema.events ORDER BY 1';
  assert.equal(String(await sql(primary(), events)), 'rests,DISABLED,runs,ENABLED');
  await cluster.until('the source is cleaned up', () => sourceStatusOf(cluster).phase === 'Promoted');
  await cluster.settles(3);
  await onPrimary(cluster, (client) => client.query('CREATE TABLE later.own (a INT PRIMARY KEY)'));
  for (const endpoint of endpoints()) assert.deepEqual(await sql(endpoint, 'SHOW REPLICA STATUS'), []);
});
