import assert from 'node:assert/strict';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { mysqlLifecycle, settings } from './lifecycles/mysql.ts';
import { runningCluster } from './lifecycles/running-cluster.ts';
import { openStage } from './stage.ts';
import { containerOf } from './watched.ts';

/** Changes to `my.cnf` and `multiMaster` reach a running group with the least disruption. */

const seen = await openStage();
const { stage } = seen;
const cluster = runningCluster(seen, 'settings', mysqlLifecycle);
const { lifecycle, until, pods, settles, servesAll } = cluster;
const tell = sequentialPhases();

/** Each member's result; empty for a member that does not respond. */
const sql = (statement: string) =>
  Promise.all(
    pods().map(({ metadata }) =>
      stage
        .kubectl('exec', metadata.name, '--', 'mysql', '--defaults-file=/data/client.cnf', '-Ne', statement)
        .then(
          (answer) => answer.trim(),
          () => '',
        ),
    ),
  );

const allSay = (statement: string, wanted: string) =>
  until(
    `all answer ${wanted} to ${statement}`,
    async () => (await sql(statement)).join() === [wanted, wanted, wanted].join(),
  );

/** ConfigMaps are not watched. Labelling the resource saves the minute until the next read. */
async function edit(lines: string): Promise<void> {
  const data = { 'my.cnf': `${settings}${lines}` };
  await stage.kubectl('patch', 'configmap', 'mysql-life', '--type=merge', '-p', JSON.stringify({ data }));
  await stage.kubectl('label', cluster.kind, cluster.name, '--overwrite', `edit=${lines.length}`);
}

let runs: unknown[] = [];

tell('dynamic settings restart no member', async () => {
  for (const object of lifecycle.needs ?? []) await stage.apply(object);
  await cluster.apply(lifecycle.spec);
  await settles(3);
  runs = pods().map(containerOf);
  await edit('max-connections = 77\nsort_buffer_size=1M\nsql_mode="ANSI_QUOTES"\n');
  await allSay(`SELECT CONCAT_WS(' ', @@max_connections, @@sort_buffer_size)`, '77 1048576');
  await allSay('SELECT @@sql_mode', 'ANSI_QUOTES');
  await edit('max_connections=77\n');
  await allSay('SELECT @@sort_buffer_size', '262144');
  await settles(3);
  assert.deepEqual(pods().map(containerOf), runs);
});

tell('no member gets any part of an edit with a value that MySQL rejects', async () => {
  await edit('max_connections=88\nsql_mode=NONSENSE\n');
  await until('the resource tells why', () =>
    /NONSENSE/.test(JSON.stringify(cluster.resource()?.['status'])),
  );
  await allSay('SELECT @@max_connections', '77');
  await edit('max_connections=77\n');
  await settles(3);
  assert.deepEqual(pods().map(containerOf), runs);
});

tell('with multiMaster every member accepts writes, without a restart', async () => {
  await cluster.patch({ multiMaster: true });
  await allSay('SELECT @@super_read_only', '0');
  await allSay(`INSERT INTO explore.entries VALUES (UUID(), ''); SELECT 'written'`, 'written');
  await settles(3);
  await servesAll();
  assert.deepEqual(pods().map(containerOf), runs);
});

tell('a static setting causes a rolling restart, and each member rejoins', async () => {
  await edit('max_connections=77\nback_log=99\n');
  await cluster.oneByOne('is another one', (pod) => !runs.includes(containerOf(pod)));
  await settles(3);
  await allSay('SELECT CONCAT(@@back_log, @@super_read_only)', '990');
  await servesAll();
});

tell('without multiMaster, one member takes writes again', async () => {
  await cluster.patch({ multiMaster: false });
  await until('two take none', async () => (await sql('SELECT @@super_read_only')).sort().join() === '0,1,1');
  await settles(3);
  await cluster.finish();
});
