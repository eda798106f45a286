import {
  addressOf,
  type BackupAccess,
  type Bounds,
  type Checksum,
  type Contents,
  type ContentsDriver,
  hashOf,
  type Inventory,
  oneReplicaSet,
  primaryAmong,
  type Range,
  routeTo,
  splitByKey,
} from '../../sdk/internal/engine.ts';
import { callsOn, openClient } from './client/client.ts';
import { type Call, loggingIn, ownUser } from './client/login.ts';
import { type StatusMessage, toStatus } from './client/messages.ts';
import { clientPort } from './names.ts';

/** Hashes keys and values. etcd's own hash covers the history, which differs after a compaction. */

/** The bounds are in hex. */
type Keys = Range & Bounds<string>;

interface Page {
  kvs: { key: Buffer; value: Buffer; lease: string; modRevision: string }[];
  more: boolean;
}

const timeoutMs = 30_000;

/** So many of the largest values fit into one response. */
const pageKeys = 40;

/** etcd walks its index to the end of the range for every page. */
const maxPieceKeys = 2000;

const read = (call: Call, { from = '00', to = '00' }: Bounds<string>, options: object): Promise<Page> =>
  call('KV', 'Range', { key: Buffer.from(from, 'hex'), rangeEnd: Buffer.from(to, 'hex'), ...options });

async function checksumAt(call: Call, { from, to }: Keys): Promise<Checksum> {
  let [count, sum, revisions] = [0, 0n, 0n];
  for (let next = from; ;) {
    const { kvs, more } = await read(call, { from: next, to }, { limit: pageKeys });
    for (const { key, value, modRevision } of kvs.filter(({ lease }) => lease === '0'))
      [count, sum, revisions] = [count + 1, sum + hashOf([key, value]), revisions + BigInt(modRevision)];
    if (!more) return { count, sum: String(sum), stamp: String(revisions) };
    next = `${kvs.at(-1)?.key.toString('hex')}00`;
  }
}

async function inventoryAt(call: Call): Promise<Inventory> {
  const namesOf = async (method: string, request = {}): Promise<string[]> =>
    (await call<{ names: string[] }>('Auth', method, request)).names.sort();
  const objects: Inventory['objects'] = {};
  for (const name of await namesOf('UserList'))
    if (name !== 'root' && name !== ownUser)
      objects[`user ${name}`] = JSON.stringify(await namesOf('UserGet', { name }));
  for (const name of (await namesOf('RoleList')).filter((each) => each !== 'root')) {
    const { perm } = await call<{ perm: Buffer[] }>('Auth', 'RoleGet', { name });
    objects[`role ${name}`] = String(hashOf(perm.sort(Buffer.compare)));
  }
  return { objects };
}

const statusAt = async (call: Call): Promise<ReturnType<typeof toStatus>> =>
  toStatus(await call<StatusMessage>('Maintenance', 'Status', {}));

const contentsAt = (call: Call): Contents<Keys> => ({
  inventory: () => inventoryAt(call),
  async tables() {
    const { leases } = await call<{ leases: object[] }>('Lease', 'LeaseLeases', {});
    return [
      { name: 'the key space', bytes: (await statusAt(call)).dbSizeBytes },
      ...(leases.length > 0
        ? [{ name: 'keys with a lease', skipped: 'they expire without their clients' }]
        : []),
    ];
  },
  split: (range, items) =>
    splitByKey(range, async (rest) => {
      const size = Math.min(items, maxPieceKeys);
      return (await read(call, rest, { limit: size + 1, keysOnly: true })).kvs[size]?.key.toString('hex');
    }),
  checksum: (range) => checksumAt(call, range),
});

async function connect(name: string, access: BackupAccess): Promise<Call> {
  const { tls, password, foreign, signal } = access;
  const { host, port } = await routeTo(access, name, clientPort);
  signal.throwIfAborted();
  const client = openClient(addressOf(host, port), tls && { ...tls, name });
  signal.addEventListener('abort', () => client.close());
  const call = callsOn(client, name, timeoutMs, signal);
  const user = foreign?.username ?? ownUser;
  return password === undefined ? call : loggingIn(call, { user, password, tokens: new Map(), member: name });
}

const leaderIn = (hosts: string[], access: BackupAccess): Promise<string> =>
  primaryAmong(hosts, async (host) => {
    const { memberId, leaderId } = await statusAt(await connect(host, access));
    return memberId === leaderId;
  });

export const contentsDriver: ContentsDriver = {
  open: async (hosts, access) => contentsAt(await connect(await leaderIn(hosts, access), access)),
  replicaSets: async (hosts, access) => oneReplicaSet(await leaderIn(hosts, access), hosts),
};
