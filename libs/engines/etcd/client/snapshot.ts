import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import type { Client, ClientReadableStream, ServiceError } from '@grpc/grpc-js';
import type { WholeCheck } from '../../../reconciler/backup.ts';
import { type ClientTls, openClient } from './client.ts';
import { etcdError, toEtcdError } from './errors.ts';
import { methodOf } from './grpc.ts';

/** How long a member may take to count, or to hear from the others, in milliseconds. */
const countTimeoutMs = 5000;

/** What one transaction can add, as long as nobody sets `--max-txn-ops`. */
const mostKeysAtOnce = 128;

/** Of more leases, nobody asks for the keys. */
const mostLeases = 1000;

/** All that there can be. */
const everyKey = { key: Buffer.from([0]), rangeEnd: Buffer.from([0]) };

/** How long the hash at the end of a snapshot is, in bytes. */
const hashBytes = 32;

export interface SnapshotOptions {
  tls: ClientTls | undefined;
  signal: AbortSignal;
  needsQuorum: boolean;
  /** Is told, once the snapshot has begun, how many keys it has at least that stay until somebody deletes them. */
  counting(keys: Promise<number>): void;
}

/**
 * A snapshot of the member at `host:port`, as `etcdctl snapshot save` writes it. It fails where it is not whole, and where the
 * member reaches no quorum and `needsQuorum`.
 */
export function snapshotOf(endpoint: string, options: SnapshotOptions): Readable {
  return Readable.from(blocksOf(endpoint, options), { objectMode: false });
}

/** Tells of a snapshot, read block by block, whether it ends with the SHA-256 of all before. */
export function checkSnapshot(): WholeCheck {
  const hash = createHash('sha256');
  let last = Buffer.alloc(0);
  return {
    update(block) {
      const both = Buffer.concat([last, block]);
      const known = Math.max(0, both.length - hashBytes);
      hash.update(both.subarray(0, known));
      last = both.subarray(known);
    },
    isWhole: () => hash.digest().equals(last),
  };
}

interface Counted {
  count: string;
  /** When that was so. */
  header: { revision: string };
}

function ask<Reply>(client: Client, service: string, name: string, request: object): Promise<Reply> {
  const { path, requestSerialize, responseDeserialize } = methodOf(service, name);
  const options = { deadline: Date.now() + countTimeoutMs };
  return new Promise((resolve, reject) => {
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, options, (error, reply) =>
      error ? reject(error) : resolve(reply as Reply),
    );
  });
}

/** etcd has all keys in memory, and counts them there. `serializable`: it need not reach a quorum. */
const count = (client: Client, range: { key: Buffer; rangeEnd?: Buffer; serializable: boolean }) =>
  ask<Counted>(client, 'KV', 'Range', { ...range, countOnly: true });

/** Those that go with their leases: where nobody renews these, as in a drill, that is soon. */
async function leasedKeys(client: Client): Promise<number> {
  const { leases } = await ask<{ leases: { id: string }[] }>(client, 'Lease', 'LeaseLeases', {});
  if (leases.length > mostLeases) throw new Error(`there are ${leases.length} leases, too many to ask for`);
  const each = await Promise.all(
    leases.map(({ id }) => ask<{ keys: Buffer[] }>(client, 'Lease', 'LeaseTimeToLive', { id, keys: true })),
  );
  return each.reduce((sum, { keys }) => sum + keys.length, 0);
}

/** Nobody says of which moment a snapshot is that has just begun. What was written since `before` may be missing in it. */
async function leastKeys(client: Client, before: Counted): Promise<number> {
  const leased = await leasedKeys(client);
  const now = await count(client, { ...everyKey, serializable: true });
  const writes = Number(BigInt(now.header.revision) - BigInt(before.header.revision));
  return Math.max(0, Number(now.count) - leased - writes * mostKeysAtOnce);
}

async function* blocksOf(
  endpoint: string,
  { tls, signal, needsQuorum, counting }: SnapshotOptions,
): AsyncGenerator<Buffer> {
  const client = openClient(endpoint, tls);
  const { path, requestSerialize, responseDeserialize } = methodOf('Maintenance', 'Snapshot');
  let call: ClientReadableStream<object> | undefined;
  const abort = () => call?.cancel();
  signal.addEventListener('abort', abort);
  const check = checkSnapshot();
  try {
    // Behind a Service, each connection may lead to another member. The one that is copied has to have all that was confirmed, too.
    const before = await count(client, { key: Buffer.from('health'), serializable: !needsQuorum });
    signal.throwIfAborted();
    call = client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, {});
    let keys: Promise<number> | undefined;
    for await (const { blob } of call as AsyncIterable<{ blob: Buffer }>) {
      if (!keys) {
        keys = leastKeys(client, before);
        counting(keys);
      }
      yield blob;
      await check.update(blob);
    }
    // The connection has to stay until then.
    await Promise.allSettled([keys]);
    if (!(await check.isWhole()))
      throw etcdError('ETCD_SNAPSHOT_BROKEN', `${endpoint} sent one that is not whole`);
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof Error && 'code' in error && 'details' in error)) throw error;
    throw toEtcdError(error as ServiceError, { name: 'Snapshot', endpoint, connected: true });
  } finally {
    signal.removeEventListener('abort', abort);
    call?.cancel();
    client.close();
  }
}
