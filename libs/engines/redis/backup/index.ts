import { existsSync } from 'node:fs';
import { readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type BackupAccess,
  type BackupDriver,
  compareVersions,
  counted,
  messageOf,
} from '../../../sdk/internal/plan.ts';
import { connectRedis, type RedisNode } from '../client/client.ts';
import { ownOfPrimary } from '../config.ts';
import { redisError } from '../errors.ts';
import { countOf, type NodeFact, slotCount } from '../facts.ts';
import type { Position } from '../primary/facts.ts';
import { persistentKeys } from './rdb.ts';
import { snapshotOf } from './snapshot.ts';

const answerTimeoutMs = 5000;

/** How long a replica may take to catch up before another member is backed up instead. */
const catchUpMs = 10_000;

/** The AOF directory, and the manifest that lists its files in load order. */
const dataFolder = 'appendonlydir';
const manifestName = 'appendonly.aof.manifest';

interface Server {
  host: string;
  report: NodeFact;
  has: Position;
}

interface Shard {
  primary: Server;
  replicas: Server[];
}

/**
 * Takes one RDB snapshot per shard. The snapshots are from different times, but none predates the start of the backup.
 * Slot migration fails the backup, because a key could end up in two snapshots or in none.
 */
export const backupDriver: BackupDriver = {
  // This one member holds the keys of all shards and must not evict any.
  smallest: { shards: 1, replicas: 0, sentinel: undefined, config: { 'maxmemory-policy': 'noeviction' } },
  smallestRefuses: ownOfPrimary.source,
  hasSeveralReaders: (spec) => (spec as { shards?: number }).shards !== 1,

  async copy(hosts, access) {
    const shards = await shardsAt(hosts, access);
    const [newest = ''] = shards
      .map(({ primary }) => primary.report.version)
      .sort((a, b) => compareVersions(b, a));
    const keyCounts = shards.map((): number | null => null);
    const partOf = (shard: Shard, index: number) =>
      counting(shardSnapshot(slotsOf(shard), hosts, access), (keys) => {
        keyCounts[index] = keys;
      });
    return {
      version: newest,
      from: counted(shards.length, 'shard'),
      parts: shards.map((shard, index) => ({
        name: `shard-${String(index + 1).padStart(3, '0')}.rdb`,
        group: shard.primary.host,
        open: () => Readable.from(partOf(shard, index), { objectMode: false }),
      })),
      async counts() {
        const known = keyCounts.filter((keys) => keys !== null);
        return known.length < keyCounts.length ? {} : { keys: known.reduce((sum, keys) => sum + keys, 0) };
      },
    };
  },

  source: async () => (await import('../source/index.ts')).sourceDriver,

  contents: async () => (await import('../contents/index.ts')).contentsDriver,

  hasBegun: (folder) => existsSync(join(folder, dataFolder)),

  /**
   * Redis loads RDB files that the AOF manifest lists, in order. Each file has its own copy of the functions, so they
   * are flushed between files. Those of the first shard remain.
   */
  async settle(folder) {
    const [fetched, data] = [join(folder, 'backup'), join(folder, dataFolder)];
    const files = existsSync(fetched) ? (await readdir(fetched)).filter((name) => name.endsWith('.rdb')) : [];
    if (existsSync(data) || files.length === 0) return rm(fetched, { recursive: true, force: true });
    const [first = '', ...others] = files.sort().reverse();
    const logs = [...others.flatMap((file) => [`before-${file}.aof`, file]), 'written.aof'];
    for (const name of logs.filter((each) => each.endsWith('.aof')))
      await writeFile(join(fetched, name), name.startsWith('before') ? forgetFunctions : '', { flush: true });
    const lines = [
      `file ${first} seq 1 type b`,
      ...logs.map((name, index) => `file ${name} seq ${index + 1} type i`),
    ];
    await writeFile(join(fetched, manifestName), `${lines.join('\n')}\n`, { flush: true });
    await rename(fetched, data);
  },
};

const forgetFunctions = '*2\r\n$8\r\nFUNCTION\r\n$5\r\nFLUSH\r\n';

const slotsOf = ({ primary }: Shard): string => JSON.stringify(primary.report.slots);

/** The shards in slot order. Rejects if a shard is missing or slots are migrating. */
async function shardsAt(hosts: string[], access: BackupAccess): Promise<Shard[]> {
  const asked = await Promise.allSettled(
    hosts.map((host) => at(host, access, (node) => serverAt(host, node))),
  );
  const servers = asked.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
  const primaries = servers
    .filter(({ report }) => report.of === null && countOf(report.slots) > 0)
    .sort((a, b) => (a.report.slots[0]?.[0] ?? 0) - (b.report.slots[0]?.[0] ?? 0));
  const count = countOf(primaries.flatMap(({ report }) => report.slots));
  if (count !== slotCount || servers.some(({ report }) => report.moving.length > 0)) {
    const why = asked.flatMap((each) => (each.status === 'rejected' ? [messageOf(each.reason)] : []));
    const found = `reachable primaries own ${count} of ${slotCount} slots, or slots are migrating`;
    throw redisError('REDIS_NOT_COPIED', [found, ...why].join('; '));
  }
  return primaries.map((primary) => ({
    primary,
    replicas: servers.filter(({ report, has }) => report.isLinked && has.history === primary.has.history),
  }));
}

const serverAt = async (host: string, node: RedisNode): Promise<Server> => {
  const [report, has] = await Promise.all([node.look(), node.position()]);
  return { host, report, has };
};

async function at<Result>(
  host: string,
  { password, tls, signal }: BackupAccess,
  run: (node: RedisNode) => Promise<Result>,
): Promise<Result> {
  const node = connectRedis(host, {
    timeoutMs: answerTimeoutMs,
    signal,
    password,
    tls: tls && { authority: tls.authority, name: host },
  });
  try {
    return await run(node);
  } finally {
    node.close();
  }
}

/** Streams a shard's snapshot, and checks before and after that the shard owns exactly these slots. */
async function* shardSnapshot(slots: string, hosts: string[], access: BackupAccess): AsyncGenerator<Buffer> {
  const find = async () => {
    const shard = (await shardsAt(hosts, access)).find((each) => slotsOf(each) === slots);
    if (!shard) throw redisError('REDIS_NOT_COPIED', 'slots have migrated since the backup started');
    return shard;
  };
  const source = await backupSourceOf(await find(), access);
  yield* snapshotOf(source.host, access);
  const { primary, replicas } = await find();
  if (![primary, ...replicas].some(({ host }) => host === source.host))
    throw redisError('REDIS_NOT_COPIED', `${source.host} has left its shard`);
}

/** Passes a snapshot through, and reports its number of keys without a TTL. */
async function* counting(
  blocks: AsyncIterable<Buffer>,
  tell: (keys: number | null) => void,
): AsyncGenerator<Buffer> {
  let head: Buffer | undefined = Buffer.alloc(0);
  for await (const block of blocks) {
    head &&= Buffer.concat([head, block]);
    const keys: number | null | undefined = head && persistentKeys(head);
    if (keys !== undefined) {
      tell(keys);
      head = undefined;
    }
    yield block;
  }
}

/** A replica that has caught up, or the primary if there is none. */
async function backupSourceOf({ primary, replicas }: Shard, access: BackupAccess): Promise<Server> {
  for (const replica of replicas) {
    const endMs = performance.now() + catchUpMs;
    while (performance.now() < endMs) {
      const { history, offset } = await at(replica.host, access, (node) => node.position());
      if (history !== primary.has.history) break;
      if (offset >= primary.has.offset) return replica;
      await sleep(100, undefined, { signal: access.signal });
    }
  }
  return primary;
}
