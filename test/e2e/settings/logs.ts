import assert from 'node:assert/strict';
import { allLifecycles } from '../lifecycles/all.ts';
import { etcdLifecycle } from '../lifecycles/etcd.ts';
import { mysqlLifecycle, settings } from '../lifecycles/mysql.ts';
import { clusterOf, entriesIn, type Scenario } from './scenario.ts';

/** The engines that take `spec.logging`. */
export const jvm =
  (engine: string): Scenario =>
  (seen, phase) => {
    const lifecycle = allLifecycles[engine] ?? assert.fail();
    const cluster = clusterOf(seen, engine, lifecycle);
    const levels = async () => entriesIn(await cluster.logOf(`${engine}-1`)).map(({ level }) => level);

    phase('it logs JSON, from the level on', async () => {
      const alone = { members: 1, racks: undefined, topics: undefined };
      await cluster.create({ ...lifecycle.upgrade.spec, ...alone, logging: { format: 'json' } });
      await cluster.settles(1);
      assert.ok((await levels()).includes('INFO'));
      await cluster.patch({ logging: { level: 'warn' } });
      await cluster.settles(1);
      assert.ok(!(await levels()).includes('INFO'));
    });
  };

export const etcd: Scenario = (seen, phase) => {
  const cluster = clusterOf(seen, 'etcd', etcdLifecycle);
  phase('3.4 logs JSON with the logger zap', async () => {
    await cluster.create({ size: 1, config: { logger: 'zap', 'log-level': 'debug' } });
    await cluster.settles(1);
    assert.ok(entriesIn(await cluster.logOf(cluster.leader())).some(({ level }) => level === 'debug'));
  });
};

export const mysql: Scenario = (seen, phase) => {
  const cluster = clusterOf(seen, 'mysql', mysqlLifecycle);
  phase('it logs JSON by its my.cnf', async () => {
    const json = 'log_error_services="log_filter_internal; log_sink_json"\nlog_error_verbosity=3\n';
    const data = { 'my.cnf': `${settings}${json}` };
    await seen.stage.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'json' }, data });
    await cluster.create({ members: 1, config: { name: 'json' } });
    await cluster.settles(1);
    assert.ok(entriesIn(await cluster.logOf(cluster.leader())).some(({ label }) => label === 'Note'));
  });
};
