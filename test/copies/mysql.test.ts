import './mysql/programs.ts';
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, createWriteStream, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { test } from 'node:test';
import { log } from '../../libs/engines/mysql/backup/binlog.ts';
import { backupDriver } from '../../libs/engines/mysql/backup/index.ts';
import { contentsDriver } from '../../libs/engines/mysql/contents/index.ts';
import { restore } from '../../libs/engines/mysql/pod/start.ts';
import { compare } from '../../libs/members/contents/compare.ts';
import type { BackupAccess } from '../../libs/reconciler/backup.ts';
import { untar } from '../../services/backup/untar.ts';
import { until } from '../support/wait.ts';
import { followerOf } from './mysql/follower.ts';
import { limitMs, password, primaryFor, type Server, serverFor } from './mysql/servers.ts';
import { differencesOf, dumpsOf, rerun, workloadOn } from './mysql/workload.ts';

/** Each way of copying MySQL, under random DDL, DML and grants. */

console.log(`To run it again: ${rerun}`);

async function backUp(
  source: Server,
  type: 'physical' | 'logical',
  { folder }: Server,
  access: BackupAccess,
): Promise<void> {
  const backup = await backupDriver[type === 'physical' ? 'copyFiles' : 'copy']?.([source.host], access);
  const { name, isTar, open } = backup?.parts[0] ?? assert.fail();
  assert.equal(Boolean(isTar), type === 'physical');
  mkdirSync(join(folder, 'backup'));
  await (isTar
    ? untar(open(), join(folder, 'backup/data'))
    : pipeline(open(), createWriteStream(join(folder, 'backup', name))));
}

async function startRestored(server: Server): Promise<void> {
  await server.shell(restore);
  await backupDriver.settle?.(server.folder);
  // The member may run as another user of the folder's group.
  await server.shell('rm /data/given.cnf; chgrp -R --reference=/data /data; chmod -R g+rwX /data');
  await server.start();
}

/** By mysqldump, and by the comparison that a drill uses. */
async function assertEqual(original: Server, restored: Server, signal: AbortSignal): Promise<void> {
  const open = ({ host }: Server) => contentsDriver.open([host], { password, signal });
  const pair = { source: await open(original), copy: await open(restored), catchUp: async () => true };
  const { differences } = await compare({
    ...pair,
    compared: new Map(),
    isAtRest: true,
    pace: async () => {},
  });
  assert.deepEqual([...differencesOf(await dumpsOf(original), await dumpsOf(restored)), ...differences], []);
}

const executed = (server: Server): Promise<string> => server.sql('SELECT @@GLOBAL.gtid_executed');

test('backups', async (t) => {
  const access = { password, signal: t.signal };
  const source = await primaryFor(t);
  const workload = workloadOn(source);
  await workload.run(120);

  // A plain replica shows what the source held at any GTID set.
  const witness = await serverFor(t);
  await witness.start();
  await witness.sql(`CHANGE REPLICATION SOURCE TO SOURCE_HOST = '${source.host}', SOURCE_USER = 'root', SOURCE_PASSWORD = '${password}',
    SOURCE_SSL = 1, SOURCE_AUTO_POSITION = 1`);
  async function witnessAt(gtids: string): Promise<Server> {
    await witness.sql('STOP REPLICA', `START REPLICA UNTIL SQL_AFTER_GTIDS = '${gtids}'`);
    await until(
      'the replica is there',
      async () => {
        assert.equal(
          await witness.sql(
            'SELECT last_error_message FROM performance_schema.replication_applier_status_by_worker WHERE last_error_number',
          ),
          '',
        );
        return (await witness.sql(`SELECT WAIT_FOR_EXECUTED_GTID_SET('${gtids}', 2)`)) === '0';
      },
      limitMs,
    );
    return witness;
  }

  const archive = join(source.folder, 'archive');
  mkdirSync(archive);
  let archivedMs = 0;
  const archiving = (async () => {
    for await (const { file, data, untilMs } of log.follow(source.host, undefined, access)) {
      appendFileSync(join(archive, file), data);
      archivedMs = untilMs ?? archivedMs;
    }
  })();
  const archivedTo = (atMs: number) =>
    Promise.race([archiving, until('it is archived', () => archivedMs > atMs)]);
  await archivedTo(0);

  const bases = { physical: await serverFor(t), logical: await serverFor(t) };
  for (const type of ['physical', 'logical'] as const)
    await t.test(`a ${type} backup equals the source at its GTID set`, async (t) => {
      await workload.during(() => backUp(source, type, bases[type], access));
      const restored = await serverFor(t);
      cpSync(join(bases[type].folder, 'backup'), join(restored.folder, 'backup'), { recursive: true });
      await startRestored(restored);
      await assertEqual(await witnessAt(await executed(restored)), restored, t.signal);
    });

  await workload.run(60);
  const [gtids, atMs] = [await executed(source), Date.now() + 1];
  await workload.run(10);
  await archivedTo(Date.now());
  for (const [type, restored] of Object.entries(bases))
    await t.test(`PITR from a ${type} backup equals the source at that time`, async (t) => {
      const folder = join(restored.folder, 'backup/log');
      cpSync(archive, folder, { recursive: true });
      await log.endAt?.(folder, atMs);
      await startRestored(restored);
      await assertEqual(await witnessAt(gtids), restored, t.signal);
    });
  t.diagnostic(`${workload.accepted} statements were accepted`);
});

test('a dump that overlaps another backup stalls no write, also while DDL waits', async (t) => {
  const source = await primaryFor(t);
  await source.sql(
    'CREATE DATABASE shop',
    'CREATE TABLE shop.big (id SERIAL PRIMARY KEY, text LONGTEXT)',
    ...Array<string>(60).fill("INSERT INTO shop.big (text) VALUES (REPEAT('x', 1e6))"),
  );
  const sessions = async (condition: string): Promise<number> =>
    Number(await source.sql(`SELECT COUNT(*) FROM information_schema.processlist WHERE ${condition}`));
  const waiting = "state REGEXP '^(User lock|Waiting for (table flush|global read lock))'";
  const write = () => source.sql('SET lock_wait_timeout = 30', "INSERT INTO shop.big (text) VALUES ('')");
  const open = async (way: 'copy' | 'copyFiles', signal: AbortSignal) =>
    (await backupDriver[way]?.([source.host], { password, signal }))?.parts[0]?.open() ?? assert.fail();
  async function waitingDdl(name: string): Promise<{ done: Promise<string> }> {
    const done = source.sql(`CREATE TABLE shop.${name} (id INT PRIMARY KEY)`);
    await until('the DDL waits', () => sessions("state = 'Waiting for backup lock'").then(Boolean));
    return { done };
  }

  for (const way of ['copy', 'copyFiles'] as const)
    await t.test(`it waits for a ${way === 'copy' ? 'dump' : 'clone'}`, async ({ signal }) => {
      // It stops in the middle, as with a slow destination.
      const first = (await open(way, signal))[Symbol.asyncIterator]();
      for (let bytes = 0; bytes < 10e6;) bytes += (await first.next()).value.length;
      const ddl = await waitingDdl(way);
      const second = text(await open('copy', signal));
      await until('the second waits', () => sessions(waiting).then(Boolean));
      await write();
      await Array.fromAsync(first);
      assert.match((await second).slice(-100), /Dump completed/);
      await ddl.done;
    });

  await t.test("it gives up behind another tool's backup lock", async (t) => {
    const tool = await source.connect();
    t.after(() => tool.destroy());
    await tool.query('LOCK INSTANCE FOR BACKUP');
    const ddl = await waitingDdl('other');
    const failed = assert.rejects(text(await open('copy', t.signal)), /Lock wait timeout/);
    await until('the dump waits', () => sessions(waiting).then(Boolean));
    await Promise.all([write(), failed]);
    await tool.query('UNLOCK INSTANCE');
    await ddl.done;
  });
});

test('a migration equals its source', async (t) => {
  const [source, member] = [await primaryFor(t), await serverFor(t)];
  await member.start();
  const workload = workloadOn(source);
  await workload.run(120);
  const follower = followerOf(t, member, source, false);
  // The manual forbids DDL during the first copy.
  await workload.during(follower.firstCopy, /^(INSERT|REPLACE|UPDATE|DELETE|CALL)/);
  await workload.run(60);
  const drained = follower.order('Draining');
  await workload.run(20);
  assert.equal((await drained).problems, undefined);
  await follower.order('Detaching');
  assert.deepEqual(differencesOf(await dumpsOf(source), await dumpsOf(member)), []);
  const events = 'SELECT event_schema, event_name, status FROM information_schema.events ORDER BY 1, 2';
  assert.equal(await member.sql(events), await source.sql(events));
  t.diagnostic(`${workload.accepted} statements were accepted`);
});
