import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, open, readdir, rename, rm } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { request as requestTls } from 'node:https';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { messageOf } from '../../../errors/catalogue.ts';
import type { TrustedName } from '../../../members/auth/credentials.ts';
import { compareVersions } from '../../../members/spec/versions.ts';
import type { Access, Copying } from '../../../reconciler/backup.ts';
import { command, connectZookeeper } from '../client/client.ts';
import { openSession, text, types } from '../client/session.ts';
import { zookeeperError } from '../errors.ts';
import { ports } from '../pod/start.ts';
import { countNodes, type NodeCounter } from './snapshot-nodes.ts';

/** How long a server may take to say how it is, in milliseconds. */
const answerTimeoutMs = 5000;

/** The first version that hands out a snapshot while it runs, and takes no harm from it (ZOOKEEPER-4872). */
const firstVersion = '3.9.4';

/** ZooKeeper's own snapshot: one file, from a follower that has all that was confirmed. */
export const copying: Copying = {
  smallest: { members: 1 },

  async copy(hosts, access) {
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
    if (compareVersions(version, firstVersion) < 0)
      throw zookeeperError('ZOOKEEPER_TOO_OLD', `${host} runs ${version}`);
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

/** How each kind of snapshot begins. ZooKeeper tells them by the ends of their names, and begins with nothing where that is wrong. */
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
    if (!found) throw zookeeperError('ZOOKEEPER_REFUSED', 'the backup is no snapshot of ZooKeeper');
    return found[1];
  } finally {
    await file.close();
  }
}

/** The end of its name is the number of the last transaction in it. */
const prefix = 'snapshot.';

/**
 * Servers turn clients away that have seen later transactions than theirs, as those of a cluster have that is replaced by its backup.
 * The upper half of a transaction's number counts elections. So the new members go on from the minutes since 1970 there: that is
 * later than whatever was elected before, also after an earlier restore.
 */
function later(name: string, nowMs: number): string {
  const elections = BigInt(`0x${name.slice(prefix.length)}`) >> 32n;
  const minutes = BigInt(Math.floor(nowMs / 60_000));
  return `${prefix}${((elections >= minutes ? elections + 1n : minutes) << 32n).toString(16)}`;
}

const soon = ({ signal }: Access): AbortSignal =>
  AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)]);

const trusted = (name: string, { tls }: Access): TrustedName | undefined =>
  tls && { authority: tls.authority, name };

/** Resolves when the server has all that was confirmed by now. Answers the number of the last transaction. */
async function catchUp(host: string, access: Access): Promise<bigint> {
  const session = await openSession(host, ports.client, soon(access), trusted(host, access));
  try {
    const { code } = await session.request(types.sync, text('/'));
    if (code !== 0) throw zookeeperError('ZOOKEEPER_REFUSED', `${host}: sync: error ${code}`);
  } finally {
    session.close();
  }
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

async function* snapshotOf(host: string, { password = '', tls, signal }: Access): AsyncGenerator<Uint8Array> {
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
    const said = Buffer.concat(await response.toArray()).toString();
    throw zookeeperError('ZOOKEEPER_REFUSED', `${host}: snapshot: ${said.slice(0, 200)}`);
  }
  yield* response;
}
