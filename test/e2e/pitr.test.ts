import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { servers as mysql } from '../../libs/engines/mysql/local-programs.ts';
import { until } from '../support/wait.ts';
import { createSharedPvc } from './shared-pvc.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';

/** PITR: writes up to the target time are restored, and later ones are not. */

const { stage, watched } = await openStage();

interface Database {
  name: string;
  apiVersion: string;
  kind: string;
  needs?: object[];
  spec: { members: number; [field: string]: unknown };
  container: string;
  /** Runs SQL and prints only values. */
  client: string[];
  /** A query for the current time in ISO 8601. */
  now: string;
  /** An extra object to create, and a query that returns 1 if it was restored. */
  also?: { make: string; ask: string };
  /** A directory that `also` needs on every member. */
  directory?: string;
  limitMs: number;
}

const [older] = Object.keys(mysql.downloads?.lists ?? {});

const databases: Database[] = [
  {
    name: 'shop',
    apiVersion: 'quorate.io/v1alpha1',
    kind: 'Postgres',
    spec: { members: 2, storage: { size: '1Gi' }, tls: {} },
    container: 'postgres',
    client: ['psql', 'app', '--no-psqlrc', '-qtAc'],
    now: `SELECT to_json(clock_timestamp())#>>'{}'`,
    directory: '/data/late space',
    also: {
      make: `CREATE TABLESPACE late LOCATION '/data/late space'`,
      ask: `CREATE TABLE IF NOT EXISTS one TABLESPACE late AS SELECT 1; TABLE one`,
    },
    limitMs: 240_000,
  },
  {
    name: 'store',
    apiVersion: 'mysql.oracle.com/v1alpha1',
    kind: 'Cluster',
    needs: [
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'small' },
        data: { 'my.cnf': '[mysqld]\nperformance_schema=OFF\ninnodb_buffer_pool_size=32M\n' },
      },
    ],
    spec: {
      version: older,
      members: 3,
      config: { name: 'small' },
      databases: [{ name: 'app' }],
      volumeClaimTemplate: { spec: { resources: { requests: { storage: '1Gi' } } } },
    },
    container: 'mysql',
    client: ['mysql', '--defaults-file=/data/client.cnf', '--database=app', '-BNe'],
    now: `SELECT DATE_FORMAT(UTC_TIMESTAMP(6), '%Y-%m-%dT%H:%i:%s.%fZ')`,
    also: {
      make: 'CREATE EVENT tidy ON SCHEDULE EVERY 1 DAY DO DO 1',
      ask: `SELECT status = 'ENABLED' FROM information_schema.events`,
    },
    limitMs: 600_000,
  },
];

const restore = (name: string, spec: object) =>
  stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind: 'Restore', metadata: { name }, spec });

const endOf = async (name: string) => conditionOf(await stage.get('restores.quorate.io', name), 'Complete');

describe('point-in-time recovery', { concurrency: true }, () => {
  for (const {
    name,
    apiVersion,
    kind,
    needs = [],
    spec,
    container,
    client,
    now,
    also,
    directory,
    limitMs,
  } of databases) {
    /** Runs on the current primary. */
    const sql = async (text: string): Promise<string> => {
      const [primary] = await stage.list('pod', `quorate.io/cluster=${name},quorate.io/role=primary`);
      if (!primary) throw new Error(`${name} has no primary`);
      const command = [...client, text];
      return (await stage.kubectl('exec', primary.metadata.name, '-c', container, '--', ...command)).trim();
    };

    const written = (text: string) =>
      until(
        `${name} takes: ${text}`,
        () =>
          sql(text).then(
            () => true,
            () => false,
          ),
        limitMs,
      );

    test(`${kind} ${name}: a table dropped after a failover and a lost pod is recovered`, {
      timeout: 1_200_000,
    }, async () => {
      const claim = `${name}-backups`;
      await createSharedPvc(stage, claim);
      for (const object of needs) await stage.apply(object);
      const backup = { continuous: true, schedule: '0 3 * * *', to: { claim: { name: claim } } };
      await stage.apply({ apiVersion, kind, metadata: { name }, spec: { ...spec, backup } });
      const isKept = () =>
        conditionOf(watched.resource(name), 'BackedUpContinuously')?.reason === 'Complete' &&
        statusOf(watched.resource(name)).readyMembers === spec.members;
      await until('there is a backup, all is kept since, and others can take over', isKept, limitMs);
      await written('CREATE TABLE orders (text VARCHAR(99))');
      await written(`INSERT INTO orders VALUES ('before all')`);
      if (directory)
        for (const { metadata } of await stage.list('pod', `quorate.io/cluster=${name},quorate.io/member`)) {
          const script = 'mkdir "$0" && chown --reference=/data/db "$0"';
          await stage.kubectl('exec', metadata.name, '-c', container, '--', 'sh', '-c', script, directory);
        }
      if (also) await written(also.make);

      const [primary] = await stage.list('pod', `quorate.io/cluster=${name},quorate.io/role=primary`);
      await stage.kubectl('delete', 'pod', primary?.metadata.name ?? '', '--grace-period=0', '--force');
      await written(`INSERT INTO orders VALUES ('after the failover')`);
      await stage.kubectl('delete', 'pod', `${name}-log`, '--grace-period=0', '--force');
      await written(`INSERT INTO orders VALUES ('without the pod')`);
      const moment = await sql(now);
      await sql(`INSERT INTO orders VALUES ('too late')`);
      await sql('DROP TABLE orders');

      const [of, back, never] = [{ kind, name }, `${name}-back`, `${name}-never`];
      await restore(never, { of, at: '2100-01-01T00:00:00Z', cluster: { name, replace: true } });
      // Wait first, or the next Restore could supersede it.
      await until('it is refused', async () => (await endOf(never))?.reason === 'BackupUnfit', limitMs);
      assert.match(
        (await endOf(never))?.message ?? '',
        RegExp(`${name} is unchanged: .*the archive ends at`),
      );
      await restore(back, { of, at: moment, cluster: { name, replace: true } });
      await until('it is as it was', async () => (await endOf(back))?.status === 'True', limitMs);
      // The primary gets its label one reconcile later.
      const answerTo = (text: string) => sql(text).catch(() => undefined);
      const found = await until(
        'it answers',
        () => answerTo('SELECT text FROM orders ORDER BY text'),
        limitMs,
      );
      assert.deepEqual(found.split('\n'), ['after the failover', 'before all', 'without the pod']);
      if (also)
        await until(`it works: ${also.make}`, async () => (await answerTo(also.ask)) === '1', limitMs);
    });
  }
});
