import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  addressOf,
  type BackupAccess,
  type BackupDriver,
  countLasting,
  messageOf,
  type OpenBackup,
} from '../../../sdk/internal/plan.ts';
import { connectMongodb, type MongodbMember } from '../client/client.ts';
import { mongoError } from '../errors.ts';
import { mongodbUid, restoredFolder } from '../pod/start.ts';
import { clientPort } from '../ports.ts';
import { collectionsOf, dumpOf, primaryOf } from './dump.ts';
import { log } from './oplog.ts';
import { copyVolume } from './physical.ts';
import { beginSnapshot } from './snapshot.ts';

const answerTimeoutMs = 5000;

/** Dumps a secondary that has all acknowledged writes, plus the oplog written during the dump. */
export const backupDriver: BackupDriver = {
  smallest: { members: 1 },
  isUnpacked: true,

  async copy(hosts, access) {
    if (access.foreign) return copyOf(hosts[0] ?? '', access);
    const { primary, source } = await choose(hosts, access);
    // A member at this cluster time has all earlier acknowledged writes.
    const reached = await at(primary, access, (member) => member.confirm());
    return copyOf(source, access, reached);
  },

  copyOf,

  volume: { uid: mongodbUid, copy: (host, folder, access) => copyVolume(host, join(folder, 'db'), access) },

  snapshots: {
    async begin(hosts, access) {
      const { primary, source } = await choose(hosts, access);
      return beginSnapshot(source, primary, access);
    },
  },

  log,

  contents: async () => (await import('../contents.ts')).contentsDriver,

  partial: async () => (await import('../partial/index.ts')).partialDriver,

  source: async () => (await import('../source/index.ts')).sourceDriver,

  hasBegun: (folder) => existsSync(join(folder, 'db')),

  /** The restore script has already built the data directory, using the member's image. */
  async settle(folder) {
    const data = join(folder, 'db');
    // A physical backup is restored where it was unpacked.
    const restored = ['backup/db', restoredFolder]
      .map((each) => join(folder, each))
      .find((each) => existsSync(each));
    if (!existsSync(data) && restored) await rename(restored, data);
    for (const left of ['backup', restoredFolder])
      await rm(join(folder, left), { recursive: true, force: true });
  },
};

async function choose(hosts: string[], access: BackupAccess): Promise<{ primary: string; source: string }> {
  const asked = await Promise.allSettled(
    hosts.map((host) => at(host, access, async (member) => ({ host, report: await member.look() }))),
  );
  const servers = asked.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
  const primary = servers.find(({ report }) => report.state === 'primary');
  if (!primary) {
    const why = asked.flatMap((each) => (each.status === 'rejected' ? [messageOf(each.reason)] : []));
    throw mongoError('MONGODB_UNREACHABLE', ['no reachable member is primary', ...why].join('; '));
  }
  const spare = servers.find(({ report }) => report.state === 'secondary' && report.isCurrent);
  return { primary: primary.host, source: (spare ?? primary).host };
}

async function copyOf(host: string, access: BackupAccess, reached?: unknown): Promise<OpenBackup> {
  const endpoint = access.foreign
    ? await primaryOf(addressOf(host, access.foreign.port), access)
    : addressOf(host, clientPort);
  const dump = await dumpOf(endpoint, access, reached);
  const lasting = await countLasting(() => collectionsOf(endpoint, access));
  return { ...dump, from: host.split('.')[0] ?? host, ...lasting };
}

async function at<Result>(
  host: string,
  { password, tls, signal }: BackupAccess,
  run: (member: MongodbMember) => Promise<Result>,
): Promise<Result> {
  const member = connectMongodb(host, {
    timeoutMs: answerTimeoutMs,
    signal,
    password,
    tls: tls && { authority: tls.authority, name: host },
  });
  try {
    return await run(member);
  } finally {
    member.close();
  }
}
