import { existsSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type BackupAccess,
  type BackupDriver,
  countLasting,
  type MemberOptions,
  messageOf,
  type OpenSnapshot,
  partsOf,
} from '../../../sdk/internal/plan.ts';
import { connectPostgres, type PostgresServer } from '../client/client.ts';
import { sqlRunner } from '../client/connection.ts';
import { postgresError } from '../errors.ts';
import { hasAllData, isAhead, type Position, type ServerFact } from '../facts.ts';
import { programs, restoredFile, restoredFolder } from '../pod/files.ts';
import { maskScript } from '../pod/mask.ts';
import { assertCanBackUp, baseBackupOf } from './base-backup.ts';
import { backupModeOn, checkpointTimeoutMs } from './snapshot.ts';
import { tablesOf } from './tables.ts';
import { hasOnlyDumps } from './versions.ts';
import { log } from './wal.ts';
import { segmentAt } from './wal-files.ts';

const queryTimeoutMs = 5000;

/** If no replica catches up in this time, the backup is taken from the primary. */
const catchUpMs = 10_000;

interface Server {
  host: string;
  report: ServerFact;
}

/** Takes a base backup from a replica that has every acknowledged write, or else from the primary. */
export const backupDriver: BackupDriver = {
  smallest: { members: 1 },
  maskScript,
  isUnpacked: true,

  async copy(hosts, access) {
    const { server, logFile } = await sourceAmong(await topologyOf(hosts, access), access);
    return { ...(await copyOf(server, access)), logFile };
  },

  snapshots: { needsLog: true, begin: beginSnapshot },

  async copyOf(host, access) {
    const report = await serverAt(host, access).look();
    return copyOf({ host, report }, access);
  },

  dump: {
    isOnlyType: hasOnlyDumps,
    async copy(hosts, access) {
      // On a replica, the replay of WAL would cancel a long pg_dump.
      const [only] = hosts.length === 1 ? await queryAll(hosts, access) : [];
      const { host, report } = only ?? (await topologyOf(hosts, access)).primary;
      const counting = await countLasting(() => tablesOf(sqlRunner(host, optionsFor(host, access))));
      const parts = await (await import('./dump.ts')).dumpOf(host, access);
      return { version: report.version, from: nameOf(host), parts, ...counting };
    },
  },

  tools: { names: ['pg_dump', 'psql'], setup: programs },

  log,

  partial: async () => (await import('../partial/index.ts')).partialDriver,

  source: async () => (await import('../source/index.ts')).sourceDriver,

  contents: async () => (await import('../contents/index.ts')).contentsDriver,

  canRestore: (taken, running) => partsOf(taken).major === partsOf(running).major,

  // See pod/own-data.sh for the second name.
  hasBegun: (folder) => ['db', 'db.own'].some((name) => existsSync(join(folder, name))),

  // The volume may have no room for two copies.
  beginAgain: (folder) => rm(join(folder, restoredFolder), { recursive: true, force: true }),

  /** The member's image has prepared the backup. It still has the source cluster's passwords. */
  async settle(folder) {
    const [data, restored] = [join(folder, 'db'), join(folder, restoredFolder)];
    if (!existsSync(data) && existsSync(restored)) {
      await writeFile(join(folder, restoredFile), '', { flush: true });
      await rename(restored, data);
    }
    for (const left of ['backup', restoredFolder])
      await rm(join(folder, left), { recursive: true, force: true });
  },
};

const nameOf = (host: string): string => host.split('.')[0] ?? host;

async function copyOf({ host, report }: Server, access: BackupAccess) {
  assertCanBackUp(report.version);
  const ask = sqlRunner(host, optionsFor(host, access));
  const counting = await countLasting(() => tablesOf(ask));
  return {
    version: report.version,
    from: nameOf(host),
    parts: await baseBackupOf(host, access, ask),
    ...counting,
  };
}

interface Topology {
  primary: Server;
  replicas: Server[];
}

async function topologyOf(hosts: string[], access: BackupAccess): Promise<Topology> {
  const servers = await queryAll(hosts, access);
  const primary = servers.find(({ report }) => hasAllData(report));
  if (!primary) throw postgresError('POSTGRES_UNREACHABLE', 'none of the responding members is the primary');
  return { primary, replicas: servers.filter(({ host }) => primary.report.copies.includes(nameOf(host))) };
}

async function sourceAmong(
  { primary, replicas }: Topology,
  access: BackupAccess,
): Promise<{ server: Server; logFile: string; timeline: number }> {
  const reached = await serverAt(primary.host, access).shows();
  return {
    server: await backupSourceOf(primary, replicas, reached, access),
    // The backup contains all WAL up to its end, which is after this LSN.
    logFile: segmentAt({ ...reached, bytes: Number.parseInt(reached.bytes, 16) }),
    timeline: reached.timeline,
  };
}

async function beginSnapshot(hosts: string[], access: BackupAccess): Promise<OpenSnapshot> {
  const topology = await topologyOf(hosts, access);
  const { primary } = topology;
  assertCanBackUp(primary.report.version);
  // A replica recovers from the primary's last checkpoint, which may be old, or of an earlier timeline.
  await sqlRunner(primary.host, { ...optionsFor(primary.host, access), timeoutMs: checkpointTimeoutMs })(
    'SET statement_timeout = 0; CHECKPOINT',
  );
  const {
    server: { host, report },
    logFile,
    timeline,
  } = await sourceAmong(topology, access);
  const counting = await countLasting(() => tablesOf(sqlRunner(host, optionsFor(host, access))));
  const { end, close } = await backupModeOn(host, access);
  return {
    ...{ version: report.version, from: nameOf(host), logFile, close, ...counting },
    async end() {
      const files = await end();
      const leader = serverAt(primary.host, access);
      const positions = [await leader.shows(), await serverAt(host, access).shows()];
      if (!hasAllData(await leader.look()) || positions.some((each) => each.timeline !== timeline))
        throw postgresError('POSTGRES_UNREACHABLE', 'the primary changed during the snapshot');
      return files;
    },
  };
}

async function queryAll(hosts: string[], access: BackupAccess): Promise<Server[]> {
  const asked = await Promise.allSettled(
    hosts.map(async (host) => ({ host, report: await serverAt(host, access).look() })),
  );
  const answers = asked.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
  if (answers.length > 0) return answers;
  const why = asked.flatMap((each) => (each.status === 'rejected' ? [messageOf(each.reason)] : []));
  throw postgresError('POSTGRES_UNREACHABLE', why.join('; '));
}

/** A replica that catches up to `reached` in time, or else the primary. */
async function backupSourceOf(
  primary: Server,
  replicas: Server[],
  reached: Position,
  access: BackupAccess,
): Promise<Server> {
  for (const replica of replicas) {
    for (const endMs = performance.now() + catchUpMs; performance.now() < endMs;) {
      const position = await serverAt(replica.host, access)
        .shows()
        .catch(() => undefined);
      if (!position) break;
      if (!isAhead(reached, position)) return replica;
      await sleep(100, undefined, { signal: access.signal });
    }
  }
  return primary;
}

const optionsFor = (host: string, { password, otherPassword, tls, signal }: BackupAccess): MemberOptions => ({
  timeoutMs: queryTimeoutMs,
  signal,
  password,
  otherPassword,
  tls: tls && { authority: tls.authority, name: host },
});

const serverAt = (host: string, access: BackupAccess): PostgresServer =>
  connectPostgres(host, optionsFor(host, access));
