import assert from 'node:assert/strict';
import { allLifecycles } from '../lifecycles/all.ts';
import { restoreCopy } from '../lifecycles/backup.ts';
import { phases } from '../lifecycles/lifecycle.ts';
import { conditionOf } from '../stage.ts';
import { containerOf, isReady } from '../watched.ts';
import { connectionsAreTaken } from './any-engine.ts';
import { awkward, ipOf, isReal, says, scenario, shell, stage, watched } from './scenario.ts';

scenario(
  'postgres',
  { spec: { version: allLifecycles['postgres']?.upgrade.version, config: { wal_level: 'logical' } } },
  (cluster, phase) => {
    const { leader, pods, pod, settles, patch, until, loses, lifecycle } = cluster;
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
      await phases['a pod is lost: it returns with its data'](cluster);
      assert.notEqual(leader(), before);
      assert.equal(
        (await shell(leader(), `PGPASSWORD=mine psql -h "$1" -tAc 'SELECT 1'`, ipOf(pod(leader())))).trim(),
        '1',
      );
    });

    phase(
      "Quorate's role is dropped or changed: the primary restores it, and stays the primary",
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
        await settles(3);
        assert.equal(leader(), before);
      },
    );

    phase('clients take all connections', () => connectionsAreTaken(cluster, 120));

    phase('an invalid edit does not stop failover', async () => {
      await patch({ backup: { keep: '1m', to: { claim: { name: 'none' } } } });
      await says(cluster, 'Blocked', /^InvalidSpec: .*spec\.backup\.keep/);
      const before = leader();
      await loses(`pod/${before}`);
      await cluster.servesAll();
      await until('another member is the primary', () => leader() !== before);
      await patch({ backup: null });
      await settles(3);
    });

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
      await settles(3);
      assert.equal(
        await sql('SHOW timezone; SHOW log_line_prefix; SHOW my.pattern'),
        'Europe/Berlin\n%m \\\n^\\d+$\n',
      );
    });

    phase('a logical slot causes a warning', async () => {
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
      await settles(3);
      assert.deepEqual(await dumpOf(name), dump);
    });

    phase('and a major upgrade carries it', async () => {
      const { version } = lifecycle.inGate as { version: string };
      await patch({ version });
      await until(
        `all run ${version}`,
        () =>
          pods().length === 3 &&
          pods().every((each) => JSON.stringify(each['spec']).includes(`:${version}"`)),
      );
      await settles(3);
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

    phase('from version 17 on, a logical slot with failover survives the loss of the primary', async () => {
      const changes = (verb: string) =>
        sql(`SELECT data FROM pg_logical_slot_${verb}_changes('cdc', NULL, NULL) WHERE data LIKE '%probe%'`);
      const slots = (on: string) => sql('SELECT slot_name FROM pg_replication_slots ORDER BY 1', on);
      await sql(`SELECT pg_create_logical_replication_slot('cdc', 'test_decoding', failover => true)`);
      const isSynced = async () => {
        await sql('SELECT pg_log_standby_snapshot()');
        await changes('get');
        return conditionOf(cluster.resource(), 'SlotsSurviveFailover')?.status === 'True';
      };
      await until('the replicas have it', isSynced);
      await sql(`SELECT pg_logical_emit_message(true, 'probe', 'unread')`);
      const before = leader();
      await phases['a pod is lost: it returns with its data'](cluster);
      assert.notEqual(leader(), before);
      assert.match(await changes('peek'), /unread/);
      await until('the former primary has it again', isSynced);
      await sql(`SELECT pg_drop_replication_slot('cdc')`);
      for (const { metadata } of pods())
        await until(`${metadata.name} has no slot left`, async () => (await slots(metadata.name)) === '');
      await settles(3);
    });

    if (isReal)
      phase('a replica with a full volume reports DiskFull, and recovers when space is freed', async () => {
        const name = replica();
        await shell(
          name,
          'dd if=/dev/zero of=/data/ballast bs=1M; dd if=/dev/zero of=/data/rest bs=4k',
        ).catch(() => undefined);
        await sql(
          'CREATE TABLE filler AS SELECT repeat(md5(n::text), 8) FROM generate_series(1, 400000) AS n',
        );
        await says(cluster, 'Degraded', RegExp(`^DiskFull: ${name}`));
        await patch({ storage: { size: '2Gi' } });
        await settles(3);
      });
  },
);
