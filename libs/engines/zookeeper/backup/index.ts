import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, open, readdir, rename, rm } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { request as requestTls } from 'node:https';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import type { TrustedName } from '../../../sdk/engine.ts';
import { withEitherPassword } from '../../../sdk/engine.ts';
import { type BackupAccess, type BackupDriver, messageOf } from '../../../sdk/plan.ts';
import { command, connectZookeeper, isRefusal, openAsSuper } from '../client/client.ts';
import { zookeeperError } from '../errors.ts';
import { ports } from '../pod/start.ts';
import { countNodes, type NodeCounter } from './snapshot-nodes.ts';
import { whyNoBackup } from './versions.ts';

const answerTimeoutMs = 5000;

/** One native snapshot file, from a follower that has all committed writes. */
export const backupDriver: BackupDriver = {
  smallest: { members: 1 },

  async copy(hosts, access) {
    if (access.foreign && access.foreign.port !== ports.client)
      throw zookeeperError(
        'ZOOKEEPER_REFUSED',
        `the source must listen on ports ${ports.client} and ${ports.admin}`,
      );
    const looks = await Promise.allSettled(
      hosts.map(async (host) => ({
        host,
        ...(await connectZookeeper(host, soon(access), { tls: trusted(host, access) }).look()),
      })),
    );
    const servers = looks.flatMap((look) => (look.status === 'fulfilled' ? [look.value] : []));
    const [best] = servers.sort((a, b) => Number(a.role === 'leader') - Number(b.role === 'leader'));
    if (!best) {
      const why = looks.flatMap((look) => (look.status === 'rejected' ? [messageOf(look.reason)] : []));
      throw zookeeperError('ZOOKEEPER_UNREACHABLE', why.join('; '));
    }
    const { host, version } = best;
    if (whyNoBackup(version)) throw zookeeperError('ZOOKEEPER_TOO_OLD', `${host} runs ${version}`);
    const transaction = await catchUp(host, access);
    const counter = countNodes();
    return {
      version,
      revision: String(transaction),
      from: host.split('.')[0] ?? host,
      parts: [
        {
          name: `${prefix}${transaction.toString(16)}`,
          open: () => Readable.from(counted(snapshotOf(host, access), counter), { objectMode: false }),
        },
      ],
      async counts() {
        const nodes = counter.nodes();
        return nodes === undefined ? {} : { nodes };
      },
    };
  },

  contents: async () => (await import('../contents.ts')).contentsDriver,

  async settle(folder) {
    const [data, backup, restored] = ['version-2', 'backup', 'restored'].map((name) => join(folder, name));
    if (!data || !backup || !restored) return;
    if (!existsSync(data) && existsSync(backup)) {
      await rm(restored, { recursive: true, force: true });
      await mkdir(restored);
      const name = (await readdir(backup)).find((each) => each.startsWith(prefix)) ?? '';
      const ending = await endingOf(join(backup, name));
      await rename(join(backup, name), join(restored, `${later(name, Date.now())}${ending}`));
      await rename(restored, data);
    }
    await rm(backup, { recursive: true, force: true });
  },
};

/** The magic bytes of each snapshot format. ZooKeeper goes by the file extension, and starts empty if it is wrong. */
const endings: [begins: Buffer, ending: string][] = [
  [Buffer.from('ZKSN'), ''],
  [Buffer.from([0x1f, 0x8b]), '.gz'],
  [Buffer.from([0x82, ...Buffer.from('SNAPPY')]), '.snappy'],
];

async function endingOf(path: string): Promise<string> {
  const file = await open(path);
  try {
    const { buffer } = await file.read(Buffer.alloc(8), 0, 8);
    const found = endings.find(([begins]) => buffer.subarray(0, begins.length).equals(begins));
    if (!found) throw zookeeperError('ZOOKEEPER_REFUSED', 'the backup is not a ZooKeeper snapshot');
    return found[1];
  } finally {
    await file.close();
  }
}

/** A snapshot's name ends with its last zxid. */
const prefix = 'snapshot.';

/**
 * Servers reject clients that have seen a higher zxid, as existing clients have after an in-place restore. The upper
 * half of a zxid is the epoch. Setting it to the Unix time in minutes puts it above every earlier epoch, even that of a
 * previous restore.
 */
function later(name: string, nowMs: number): string {
  const elections = BigInt(`0x${name.slice(prefix.length)}`) >> 32n;
  const minutes = BigInt(Math.floor(nowMs / 60_000));
  return `${prefix}${((elections >= minutes ? elections + 1n : minutes) << 32n).toString(16)}`;
}

const soon = ({ signal }: BackupAccess): AbortSignal =>
  AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)]);

const trusted = (name: string, { tls }: BackupAccess): TrustedName | undefined =>
  tls && { authority: tls.authority, name };

/** Syncs the server with the leader, and returns its last zxid. */
async function catchUp(host: string, access: BackupAccess): Promise<bigint> {
  (await openAsSuper(host, access, soon(access), trusted(host, access))).close();
  const found = /^Zxid: (0x[0-9a-f]+)/m.exec(
    await command(host, 'srvr', soon(access), trusted(host, access)),
  )?.[1];
  if (found === undefined) throw zookeeperError('ZOOKEEPER_LEADERLESS', host);
  return BigInt(found);
}

async function* counted(blocks: AsyncIterable<Uint8Array>, counter: NodeCounter) {
  for await (const block of blocks) {
    counter.update(Buffer.from(block.buffer, block.byteOffset, block.length));
    yield block;
  }
}

async function* snapshotOf(host: string, access: BackupAccess): AsyncGenerator<Uint8Array> {
  yield* await withEitherPassword(access, isRefusal, (password = '') =>
    requestSnapshot(host, password, access),
  );
}

async function requestSnapshot(
  host: string,
  password: string,
  { tls, signal }: BackupAccess,
): Promise<IncomingMessage> {
  const options = {
    host,
    port: ports.admin,
    path: '/commands/snapshot?streaming=true',
    signal,
    agent: false,
    headers: { Authorization: `digest super:${password}` },
  } as const;
  // An `import` of it would load Node's own undici into every service.
  const { request: requestPlain } = process.getBuiltinModule('node:http');
  const request = tls ? requestTls({ ...options, ca: tls.authority }) : requestPlain(options);
  const [response] = (await once(request.end(), 'response')) as [IncomingMessage];
  if (response.statusCode !== 200 || !response.headers['content-type']?.includes('octet-stream')) {
    const text = Buffer.concat(await response.toArray()).toString();
    throw zookeeperError('ZOOKEEPER_REFUSED', `${host}: snapshot: ${text.slice(0, 200)}`);
  }
  return response;
}
