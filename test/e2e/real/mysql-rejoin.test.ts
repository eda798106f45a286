import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labels } from '../../../libs/kube/object.ts';
import { mysqlLifecycle } from '../lifecycles/mysql.ts';
import { runningCluster } from '../lifecycles/running-cluster.ts';
import { openStage } from '../stage.ts';

const seen = await openStage();
const { stage } = seen;
const cluster = runningCluster(seen, 'rejoin', mysqlLifecycle);

test('Quorate does not cancel the auto-rejoin of an expelled member', async () => {
  for (const object of mysqlLifecycle.needs ?? []) await stage.apply(object);
  await cluster.apply(mysqlLifecycle.spec);
  await cluster.settles(3);
  const [primary = assert.fail(), replica = assert.fail()] = ['primary', 'replica'].map((role) =>
    cluster.pods().find(({ metadata }) => metadata.labels?.[labels.role] === role),
  );
  const client = ['exec', primary.metadata.name, '--', 'mysql', '--defaults-file=/data/client.cnf', '-Ne'];
  const count = 'SELECT COUNT(*) FROM performance_schema.replication_group_members';
  const groupHas = (size: number) =>
    cluster.until(
      `the group has ${size}`,
      async () => Number(await stage.kubectl(...client, count)) === size,
    );

  // An attempt can end between two reconciles.
  for (let round = 0; round < 3; round++) {
    await stage.node.signal([replica], 'SIGSTOP');
    await groupHas(2);
    await stage.node.signal([replica], 'SIGCONT');
    await groupHas(3);
    await cluster.settles(3);
  }
  const log = await stage.kubectl('logs', replica.metadata.name);
  const since = log.slice(log.indexOf('Started auto-rejoin'));
  assert.match(since, /Member was able to join/);
  assert.doesNotMatch(since, /Plugin 'group_replication' (is starting|has been stopped)/);
});
