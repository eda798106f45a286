import assert from 'node:assert/strict';
import { describe } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { onNode } from '../../kubernetes/nodes.ts';
import { inGate } from '../lifecycles/all.ts';
import { sequentialPhases } from '../lifecycles/lifecycle.ts';
import { postgresLifecycle } from '../lifecycles/postgres.ts';
import { nodeOf } from '../look.ts';
import { password, secretOf, sideOf, writerTo, writesGoOn } from '../postgres-source.ts';
import { createSharedPvc } from '../shared-pvc.ts';
import { conditionOf, openStage, statusOf } from '../stage.ts';

/** PostgreSQL's operations on `GIB` of data, while pgbench writes as fast as it can. It needs eight times that of disk. */

const seen = await openStage();
const { stage, watched } = seen;
const scale = Math.round(70 * Number(process.env['GIB'] ?? 2));

describe('PostgreSQL under pgbench', { concurrency: 1 }, () => {
  const db = sideOf(seen, 'db', 900_000);
  const writer = writerTo(db.addresses, 'w/');
  const phase = sequentialPhases();
  const pods = () => watched.pods('db');
  const replica = () => pods().find(({ metadata }) => metadata.name !== db.primary()) ?? assert.fail();
  const transactions = async () => Number(await db.sql('SELECT count(*) FROM pgbench_history'));
  const clones = async (pod: string) =>
    db.sql(`SELECT (pg_stat_file('PG_VERSION')).modification`, 'app', pod);

  const underLoad = (title: string, operate: () => Promise<unknown>) =>
    phase(title, async () => {
      const [before, startMs] = [await transactions(), Date.now()];
      writer.takePauseMs();
      await operate();
      await db.isHealthy();
      await writesGoOn(writer, db);
      await db.until('pgbench goes on', async () => (await transactions()) > before);
      const seconds = Math.round((Date.now() - startMs) / 1000);
      const rate = Math.round(((await transactions()) - before) / seconds);
      console.log(
        `${title}: ${seconds} s at ${rate} tps, writes paused for ${(writer.takePauseMs() / 1000).toFixed(1)} s`,
      );
      await writer.verify(db.addresses());
    });

  phase('one member is filled', async () => {
    await stage.apply(secretOf('known-password', { password }));
    await db.apply({
      version: Object(inGate(postgresLifecycle).spec).version,
      members: 1,
      storage: { size: '10Gi' },
    });
    await db.isHealthy();
    const script = `PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
      pgbench -i -q -s ${scale} && while :; do timeout 20 pgbench -n -c 8 -T 15 || sleep 1; done`;
    const env = { PGHOST: db.host, PGUSER: 'app', PGPASSWORD: password, PGCONNECT_TIMEOUT: '2' };
    await stage.kubectl(
      ...['run', 'pgbench', `--image=${Object(pods()[0]?.['spec']).containers[0].image}`],
      // Beside the primary, so that it outlives a replica's node.
      `--overrides=${JSON.stringify({ spec: { nodeName: pods().map(nodeOf)[0], terminationGracePeriodSeconds: 1 } })}`,
      ...Object.entries(env).map(([name, value]) => `--env=${name}=${value}`),
      ...['--command', '--', 'sh', '-c', script],
    );
    await db.until('pgbench runs', async () => (await transactions().catch(() => 0)) || sleep(5000));
  });

  underLoad('scale-out', async () => {
    await db.patch({ members: 3 });
    await db.until('the clone shows its progress', () =>
      /has sent \d+% of a base backup/.test(JSON.stringify(statusOf(db.resource()))),
    );
  });

  underLoad("a replica's node is off while 1 GiB of WAL is written", async () => {
    const away = replica();
    const clonedAt = await clones(away.metadata.name);
    const walKeepSize = () => db.sql('SHOW wal_keep_size');
    await onNode('off', nodeOf(away));
    try {
      await db.until('WAL is retained', async () => (await walKeepSize()) !== '512MB' || sleep(1000));
      for (let part = 0; part < 16; part++)
        await db.sql(
          `SELECT pg_logical_emit_message(true, '', repeat('x', 1 << 20)) FROM generate_series(1, 64)`,
        );
      await db.sql('CHECKPOINT');
    } finally {
      await onNode('on', nodeOf(away));
    }
    await db.isHealthy();
    assert.equal(await clones(away.metadata.name), clonedAt, 'it was not cloned again');
    await db.until('the WAL is released', async () => (await walKeepSize()) === '512MB');
  });

  underLoad('switchover', () => db.quorate('switchover', replica().metadata.name, '--yes'));

  underLoad('failover', async () => {
    const [before, [node = '']] = [db.primary(), db.primaries().map(nodeOf)];
    await onNode('off', node);
    await db
      .until('another member leads', () => ![before, ''].includes(db.primary()))
      .finally(() => onNode('on', node));
  });

  underLoad('rolling update', async () => {
    await db.patch({ pod: { env: [{ name: 'ROUND', value: '2' }] } });
    await db.until(
      'all pods are new',
      () => pods().filter((pod) => JSON.stringify(pod['spec']).includes('ROUND')).length === 3,
    );
  });

  underLoad('backup', async () => {
    await createSharedPvc(stage, 'backups', '4Gi');
    const spec = { cluster: { kind: 'Postgres', name: 'db' }, to: { claim: { name: 'backups' } } };
    await stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind: 'Backup', metadata: { name: 'db' }, spec });
    await db.until(
      'it is backed up',
      async () =>
        conditionOf(await stage.get('backups.quorate.io', 'db'), 'Complete')?.status === 'True' ||
        sleep(2000),
    );
  });

  underLoad('scale-in', async () => {
    await db.patch({ members: 2 });
    await db.until('one member is gone', () => pods().length === 2);
  });

  phase("every member has pgbench's balances", async () => {
    const balanced =
      'SELECT (SELECT sum(abalance) FROM pgbench_accounts) = (SELECT sum(delta) FROM pgbench_history)';
    await stage.kubectl('delete', 'pod', 'pgbench');
    for (const { metadata } of pods()) assert.equal(await db.sql(balanced, 'app', metadata.name), 't');
  });
});
