import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type BackupAccess,
  type BackupDriver,
  countLasting,
  messageOf,
  type OpenBackup,
  type OpenSnapshot,
} from '../../../sdk/internal/plan.ts';
import { connectMysql } from '../client/client.ts';
import { openSession, sessionWith } from '../client/session.ts';
import { mysqlError } from '../errors.ts';
import { isServing, type ServerFact } from '../facts.ts';
import { maskScript } from '../pod/mask.ts';
import { dumpName, restoredFolder } from '../pod/start.ts';
import { canRestore } from '../upgrade-path.ts';
import { currentFile, log } from './binlog.ts';
import { canClone, clonedFiles } from './clone.ts';
import { checkDump, dumpAll, dumpDatabases, dumpingProgram, loadDatabases } from './dump.ts';
import { backupLockOn } from './snapshot.ts';
import { tablesOf } from './tables.ts';

const queryTimeoutMs = 5000;

/** If no replica catches up in this time, the backup is taken from the primary. */
const catchUpMs = 10_000;

const fileName = 'databases.sql.gz';

interface Server {
  host: string;
  report: ServerFact;
}

/** Clones or dumps a replica that has every acknowledged write, or else the primary. */
export const backupDriver: BackupDriver = {
  program: dumpingProgram,
  smallest: { members: 1 },
  maskScript,
  isUnpacked: true,

  copy: (hosts, access) => copyAll(hosts, access, false),
  copyFiles: (hosts, access) => copyAll(hosts, access, true),

  snapshots: { begin: beginSnapshot },

  file: { name: fileName, check: checkDump },

  databases: {
    async copy(hosts, names, access) {
      const { primary, replicas } = await servingOf(hosts, access);
      const server = (await caughtUp(replicas, access)) ?? primary;
      const { databases = [] } = await tablesOf(server.host, access);
      const unknown = names.filter((name) => !databases.includes(name));
      if (unknown.length > 0) throw mysqlError('MYSQL_REFUSED', `there is no database ${unknown.join(', ')}`);
      const open = () => dumpDatabases(server.host, names, access);
      return { ...originOf(server), parts: [{ name: fileName, open }] };
    },
    load: loadDatabases,
  },

  log,

  partial: async () => (await import('../partial/index.ts')).partialDriver,

  source: async () => (await import('../source/index.ts')).sourceDriver,

  contents: async () => (await import('../contents/index.ts')).contentsDriver,

  canRestore,

  copyOf: async (host, access) => copyOf(await serverAt(host, access), access),

  hasBegun: (folder) => existsSync(join(folder, 'db')),

  // The volume may have no room for two copies.
  beginAgain: (folder) => rm(join(folder, restoredFolder), { recursive: true, force: true }),

  /** The member's image has already built the data directory. */
  async settle(folder) {
    const [data, restored] = [join(folder, 'db'), join(folder, restoredFolder)];
    if (!existsSync(data) && existsSync(restored)) await rename(restored, data);
    for (const left of ['backup', restoredFolder])
      await rm(join(folder, left), { recursive: true, force: true });
  },
};

const originOf = ({ host, report }: Server) => ({
  version: report.version,
  from: host.split('.')[0] ?? host,
});

const copyOf = async (server: Server, access: BackupAccess): Promise<OpenBackup> => ({
  ...originOf(server),
  parts: [{ name: dumpName, open: () => dumpAll(server.host, access) }],
  ...(await countLasting(() => tablesOf(server.host, access))),
});

async function copyAll(hosts: string[], access: BackupAccess, isPhysical: boolean): Promise<OpenBackup> {
  const { primary, replicas } = await servingOf(hosts, access);
  const logFile = await fileAt(primary.host, access);
  const server = (await caughtUp(replicas, access)) ?? primary;
  const isCloned = isPhysical && (await canClone(server.host, server.report.version, access));
  return {
    ...(await copyOf(server, access)),
    ...logFile,
    ...(isCloned && { parts: [clonedFiles(server.host, access)] }),
  };
}

async function beginSnapshot(hosts: string[], access: BackupAccess): Promise<OpenSnapshot> {
  const { primary, replicas } = await servingOf(hosts, access);
  const logFile = await fileAt(primary.host, access);
  const server = (await caughtUp(replicas, access)) ?? primary;
  if (!(await canClone(server.host, server.report.version, access)))
    throw mysqlError(
      'MYSQL_REFUSED',
      'a snapshot needs MySQL 8.0.30, and no tablespace that is encrypted or outside the data directory: set type: logical',
    );
  return {
    ...originOf(server),
    ...logFile,
    ...(await countLasting(() => tablesOf(server.host, access))),
    ...(await backupLockOn(server.host, access)),
  };
}

async function servingOf(
  hosts: string[],
  access: BackupAccess,
): Promise<{ primary: Server; replicas: Server[] }> {
  const asked = await Promise.allSettled(hosts.map((host) => serverAt(host, access)));
  const servers = asked.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
  const serving = servers.filter(({ report }) => isServing(report));
  const primary = serving.find(({ report }) => report.isPrimary);
  if (primary) return { primary, replicas: serving.filter((server) => server !== primary) };
  const why = asked.flatMap((each) => (each.status === 'rejected' ? [messageOf(each.reason)] : []));
  throw mysqlError('MYSQL_UNREACHABLE', ['none of the responding members is the primary', ...why].join('; '));
}

async function caughtUp(replicas: Server[], access: BackupAccess): Promise<Server | undefined> {
  for (const replica of replicas) if (await catchesUp(replica.host, access)) return replica;
  return undefined;
}

async function serverAt(host: string, { password, signal }: BackupAccess): Promise<Server> {
  const server = connectMysql(host, { timeoutMs: queryTimeoutMs, signal, password });
  return { host, report: await server.look().finally(() => server.close()) };
}

/** Whether the replica catches up in time. A read with consistency BEFORE waits for all earlier commits. */
async function catchesUp(host: string, { password }: BackupAccess): Promise<boolean> {
  const session = await openSession(sessionWith({ host, password })).catch(() => undefined);
  if (!session) return false;
  try {
    await session.query("SET SESSION group_replication_consistency = 'BEFORE'");
    await session.query({ sql: 'SELECT COUNT(*) FROM mysql.user', timeout: catchUpMs });
    return true;
  } catch {
    return false;
  } finally {
    session.destroy();
  }
}

/** A server that has this file's row also has every transaction of the earlier files. */
async function fileAt(host: string, { password }: BackupAccess): Promise<Pick<OpenBackup, 'logFile'>> {
  const session = await openSession(sessionWith({ host, password }));
  try {
    const logFile = await currentFile(session);
    return logFile === undefined ? {} : { logFile };
  } finally {
    session.destroy();
  }
}
