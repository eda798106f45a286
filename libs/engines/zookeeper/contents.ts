import {
  type BackupAccess,
  type Bounds,
  type Contents,
  type ContentsDriver,
  hashOf,
  oneReplicaSet,
  primaryAmong,
  type Range,
  routeTo,
  splitByKey,
} from '../../sdk/engine.ts';
import { command, openAsSuper } from './client/client.ts';
import { type Session, text, types } from './client/session.ts';
import { zookeeperError } from './errors.ts';
import { ports } from './pod/start.ts';

/** Walks the tree, and hashes the path, the data and the ACL of each znode. */

/** A key is a path with NUL for each slash, so that keys sort in the order of the walk. The root's is empty. */
type Subtrees = Range & Bounds<string>;

interface Znode {
  key: string;
  /** It covers the ancestors too. */
  hash: bigint;
  modified: bigint;
  hasChildren: boolean;
  isLasting: boolean;
}

const noNode = -101;
const znodesAtOnce = 32;

/** It has the membership. */
const ownKey = '\0zookeeper';

/** The size of a `Stat`, and the places of its fields. */
const stat = { bytes: 68, mzxid: 8, cversion: 36, ephemeralOwner: 44, dataLength: 52, numChildren: 56 };

/** `undefined` if the znode was deleted meanwhile. */
async function ask(session: Session, type: number, key: string): Promise<Buffer | undefined> {
  const noWatch = Buffer.alloc(type === types.getAcl ? 0 : 1);
  const { code, body } = await session.request(
    type,
    Buffer.concat([text(key.replaceAll('\0', '/') || '/'), noWatch]),
  );
  if (code === noNode) return undefined;
  if (code !== 0) throw zookeeperError('ZOOKEEPER_REFUSED', `reading a znode: error ${code}`);
  return body;
}

async function childrenOf(session: Session, key: string): Promise<string[]> {
  const body = await ask(session, types.getChildren, key);
  const keys: string[] = [];
  for (let at = 4; body && at < body.length; at += 4 + body.readInt32BE(at))
    keys.push(`${key}\0${body.subarray(at + 4, at + 4 + body.readInt32BE(at))}`);
  return keys.sort();
}

async function znodeAt(session: Session, key: string, above: bigint): Promise<Znode | undefined> {
  const [data, acl] = await Promise.all([types.getData, types.getAcl].map((type) => ask(session, type, key)));
  if (!data || !acl) return undefined;
  const own = data.subarray(-stat.bytes);
  // A container goes with its last child, and looks like any other parent. So an empty parent counts through its children.
  const mayBeContainer = own.readInt32BE(stat.cversion) !== 0 && own.readInt32BE(stat.dataLength) === 0;
  return {
    key,
    hash: hashOf([String(above), key, data.subarray(0, -stat.bytes), acl.subarray(0, -stat.bytes)]),
    modified: own.readBigInt64BE(stat.mzxid),
    hasChildren: own.readInt32BE(stat.numChildren) > 0,
    isLasting: own.readBigInt64BE(stat.ephemeralOwner) === 0n && !mayBeContainer,
  };
}

async function* walk(
  session: Session,
  range: Subtrees,
  parent = { key: '', hash: 0n },
): AsyncGenerator<Znode> {
  const { from = '', to } = range;
  const keys = (await childrenOf(session, parent.key)).filter(
    (key) => key !== ownKey && (key >= from || from.startsWith(`${key}\0`)) && (to === undefined || key < to),
  );
  while (keys.length > 0) {
    const znodes = await Promise.all(
      keys.splice(0, znodesAtOnce).map((key) => znodeAt(session, key, parent.hash)),
    );
    for (const znode of znodes) {
      if (znode?.isLasting && znode.key >= from) yield znode;
      if (znode?.hasChildren) yield* walk(session, range, znode);
    }
  }
}

function contentsAt(name: string, access: BackupAccess): Contents<Subtrees> {
  const { tls, signal } = access;
  let [session, usedMs]: [Session | undefined, number] = [undefined, 0];
  async function* znodesIn(range: Subtrees): AsyncGenerator<Znode> {
    // An idle session expires.
    if (!session || performance.now() - usedMs > 5000) {
      session?.close();
      session = undefined;
      const { host, port } = await routeTo(access, name, ports.client);
      session = await openAsSuper(host, access, signal, tls && { authority: tls.authority, name }, port);
    }
    try {
      yield* walk(session, range);
    } catch (error) {
      session = undefined;
      throw error;
    } finally {
      usedMs = performance.now();
    }
  }
  return {
    inventory: async () => ({ objects: {} }),
    tables: async () => [{ name: 'the tree of znodes' }],
    split: (range, items) =>
      splitByKey(range, async (rest) => {
        let count = 0;
        for await (const { key } of znodesIn(rest)) if (count++ === items) return key;
        return undefined;
      }),
    async checksum(range) {
      let [count, sum, zxids] = [0, 0n, 0n];
      for await (const { hash, modified } of znodesIn(range))
        [count, sum, zxids] = [count + 1, sum + hash, zxids + modified];
      return { count, sum: String(sum), stamp: String(zxids) };
    },
  };
}

const leaderIn = (hosts: string[], access: BackupAccess): Promise<string> =>
  primaryAmong(hosts, async (name) => {
    const { host, port } = await routeTo(access, name, ports.client);
    const soon = AbortSignal.any([access.signal, AbortSignal.timeout(5000)]);
    const trusted = access.tls && { authority: access.tls.authority, name };
    return /^Mode: leader/m.test(await command(host, 'srvr', soon, trusted, port));
  });

export const contentsDriver: ContentsDriver = {
  open: async (hosts, access) => contentsAt(await leaderIn(hosts, access), access),
  replicaSets: async (hosts, access) => oneReplicaSet(await leaderIn(hosts, access), hosts),
};
