import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  addressOf,
  type BackupAccess,
  type BackupDriver,
  messageOf,
  type OpenBackup,
} from '../../../sdk/internal/plan.ts';
import { type ClientTls, connectEtcd } from '../client/client.ts';
import { etcdError } from '../client/errors.ts';
import { ownUser } from '../client/login.ts';
import { checkSnapshot, snapshotOf } from '../client/snapshot.ts';
import { clientPort, dataIn, restoredIn, snapshotName } from '../names.ts';
import { bumpsRevision, bumpsSince } from '../version-rules.ts';
import { disableAuthenticationIn } from './auth-store.ts';
import { copyDatabaseFile } from './survivor.ts';

const queryTimeoutMs = 5000;

/** Members that Quorate did not start may use another port. */
const port = /:\d+$/;
const endpointAt = (host: string): string => (port.test(host) ? host : `${host}:${clientPort}`);

/** Takes an etcd snapshot, preferably from a follower, that contains every committed write. */
export const backupDriver: BackupDriver = {
  smallest: { size: 1 },
  isUnpacked: true,
  warning: ({ version = bumpsSince }: { version?: string }) =>
    bumpsRevision(version)
      ? undefined
      : `etcd ${version} reverts to the backup's revision, so resumed watches miss events: restart all clients, or use ${bumpsSince} or later`,
  async copy(given, access) {
    const { tls, foreign, signal } = access;
    const hosts = foreign ? given.map((host) => addressOf(host, foreign.port)) : given;
    const tlsTo = (host: string) => tls && { ...tls, name: host.replace(port, '') };
    const asked = await Promise.allSettled(hosts.map((host) => candidateAt(host, tlsTo(host), access)));
    const answers = asked.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
    const [best] = answers.sort((a, b) => Number(a.leads) - Number(b.leads));
    if (!best) {
      const why = asked.flatMap((each) => (each.status === 'rejected' ? [messageOf(each.reason)] : []));
      throw etcdError('ETCD_UNREACHABLE', why.join('; '));
    }
    return copyAt(best, tlsTo(best.host), signal, true);
  },
  copyOf,
  contents: async () => (await import('../contents.ts')).contentsDriver,
  survivor: {
    // A login is a Raft entry.
    needsVolume: ({ password }: { password?: object }) => password !== undefined,
    copy: (host, folder, access) => copyOf(host, access).catch(() => copyDatabaseFile(host, folder)),
  },
  // A snapshot restore refuses an existing data directory.
  beginAgain: (folder) => rm(restoredIn(folder), { recursive: true, force: true }),
  async settle(folder) {
    const [data, restored] = [dataIn(folder), restoredIn(folder)];
    if (existsSync(data)) await rm(restored, { recursive: true, force: true });
    else {
      await disableAuthenticationIn(join(restored, 'member/snap/db'));
      await rename(restored, data);
    }
    await rm(join(folder, 'backup'), { recursive: true, force: true });
  },
  file: { name: snapshotName, check: checkSnapshot },
};

async function copyOf(host: string, access: BackupAccess): Promise<OpenBackup> {
  const { tls, signal } = access;
  const own = tls && { ...tls, name: host.replace(port, '') };
  return copyAt(await candidateAt(host, own, access, false), own, signal, false);
}

type Candidate = Awaited<ReturnType<typeof candidateAt>>;

function copyAt(
  { host, token, version, revision, dbSizeBytes: expectedBytes }: Candidate,
  tls: ClientTls | undefined,
  signal: AbortSignal,
  needsQuorum: boolean,
): OpenBackup {
  let counted: Promise<number> | undefined;
  const counting = (keys: Promise<number>) => {
    counted = keys;
    // The caller of `counts` gets the error.
    keys.catch(() => undefined);
  };
  const open = () => snapshotOf(endpointAt(host), { tls, token, signal, needsQuorum, counting });
  return {
    version,
    revision,
    from: host.split('.')[0] ?? host,
    parts: [{ name: snapshotName, expectedBytes, open }],
    counts: async () => ({ keys: (await counted) ?? 0 }),
  };
}

/** After a linearizable read, the member has applied every earlier commit. Rejects if that read is needed and fails. */
async function candidateAt(
  host: string,
  tls: ClientTls | undefined,
  { password, otherPassword, foreign, signal }: BackupAccess,
  needsQuorum = true,
) {
  const tokens = new Map<string, string>();
  const login =
    password === undefined
      ? undefined
      : { user: foreign?.username ?? ownUser, password, otherPassword, tokens, member: host };
  const client = connectEtcd(endpointAt(host), { timeoutMs: queryTimeoutMs, signal, tls, login });
  try {
    // A login needs quorum too.
    if (needsQuorum || (login && !(await client.admitsAnybody()))) await client.readLinearizable();
    const { version, revision, memberId, leaderId, dbSizeBytes } = await client.status();
    return { host, token: tokens.get(host), version, revision, dbSizeBytes, leads: memberId === leaderId };
  } finally {
    client.close();
  }
}
