import { TLSSocket } from 'node:tls';
import { Redis } from 'ioredis';
import {
  addressOf,
  type DiskReading,
  type DriftCheck,
  diskErrorIn,
  type MemberOptions,
  messageOf,
  ofFiles,
  type Passwords,
  readingOfSilence,
  type SettingsCheck,
  type TrustedName,
  type VolumeReading,
} from '../../../sdk/internal/engine.ts';
import { ownUser } from '../account.ts';
import { errorOf, redisError } from '../errors.ts';
import {
  diskStatusOf,
  fieldOf,
  isInCluster,
  type NodeFact,
  nodeFact,
  type Peer,
  peersIn,
  type Range,
} from '../facts.ts';
import { busPort, clientPort, portFor, tlsPort } from '../ports.ts';
import { isLoading, noPrimary, type Position, positionOf, serverFact } from '../primary/facts.ts';
import { modulesIn } from '../source/info.ts';
import { usersIn } from '../users.ts';
import { endClientSessions } from './client-sessions.ts';
import { driftCheck } from './drift.ts';
import { infoOf, shortenReadyCheck } from './info.ts';
import { moveKeys, type Receiver } from './move-keys.ts';
import { switchOver, type Target } from './switchover.ts';
import { deleteUser, setUser } from './users.ts';
import { settingsCheck } from './verify-settings.ts';

/**
 * One Redis server. Every call finishes within the client's timeout. A failed call throws an error from errors.ts, or
 * the signal's reason if aborted.
 */
export interface RedisNode extends ClusterCommands, ReplicationCommands {
  look(): Promise<NodeFact>;
  volume?(): Promise<VolumeReading | undefined>;
  disk?(hasAnswered: boolean, hasTimedOut?: boolean): Promise<DiskReading | undefined>;
  drift?: DriftCheck;
  settings?: SettingsCheck;
  /** Applies the settings atomically. */
  configure(settings: Map<string, string>): Promise<void>;
  /** Replaces the accepted passwords. The first is also used as `masterauth`. */
  authorize(passwords: Passwords): Promise<void>;
  aclList?(): Promise<string[]>;
  /** Replaces an ACL user, and records its version. Its connections stay, unless it may have lost a right. */
  setUser(
    name: string,
    password: string,
    version: string,
    rules?: string[],
    previous?: string | null,
  ): Promise<void>;
  deleteUser(name: string): Promise<void>;
  /** Enables or disables TLS for connections to peers. Call it on all members at once. */
  secure(isSecure: boolean): Promise<void>;
  close(): void;
}

/** Commands that Redis rejects in cluster mode. */
export interface ReplicationCommands {
  /** Promotes the server. It then accepts writes even without replicas. */
  lead(): Promise<void>;
  /** Replicates from that address. With `null` it detaches: it keeps its data and rejects writes. */
  copy(ip: string | null): Promise<void>;
  /** Sets `min-replicas-to-write` to 1 or 0. */
  needCopies(isNeeded: boolean): Promise<void>;
  position(): Promise<Position>;
  /** Switches over to the replica at that address. Writes pause while it catches up. On timeout, nothing changes. */
  handOver(ip: string, replica: Target, keepsSessions?: boolean): Promise<void>;
  /** Has a replica report its offset now, and not within a second. It must be the last call on this connection. */
  acknowledge?(): Promise<void>;
  /** Ends the sessions of clients, and returns their number. The simulator has none. */
  endClientSessions?(): Promise<number>;
}

/** Commands that Redis accepts only in cluster mode. */
export interface ClusterCommands {
  /** CLUSTER MEET accepts only IP addresses, not host names. */
  meet(ip: string): Promise<void>;
  /**
   * Bans a node for a minute. It is removed if all nodes forget it within that time. An unknown node is not an error.
   * The node's own replicas refuse.
   */
  forget(id: string): Promise<void>;
  /** Claims unassigned slots. */
  addSlots(ranges: Range[]): Promise<void>;
  /** Claims another node's slots without consensus. All other nodes accept the claim. */
  seizeSlots(ranges: Range[]): Promise<void>;
  /** Becomes a replica of that primary and discards its data. The node must own no slots. */
  replicate(id: string): Promise<void>;
  /** Starts a manual failover to this replica, without waiting for it. The primary pauses writes, so none are lost. `isForced` needs neither the primary nor an election. */
  takeOver(isForced?: boolean): Promise<void>;
  /** All nodes, as far as this one has heard. */
  peers(): Promise<Peer[]>;
  /** The code of each function library, by name. */
  libraries(): Promise<Map<string, Buffer>>;
  /** Replaces a library of the same name. */
  loadLibrary(code: Buffer): Promise<void>;
  /** Marks a slot as MIGRATING or IMPORTING. */
  openSlot(slot: number, move: { to: string } | { from: string }): Promise<void>;
  /** Its config epoch, and the highest epoch that it knows. The simulator has none. */
  epochs?(): Promise<{ own: number; current: number }>;
  /** Sets a slot's owner and clears its migration state. */
  giveSlot(slot: number, id: string): Promise<void>;
  /** Counts local keys in a slot, regardless of its owner. */
  countKeys(slot: number): Promise<number>;
  /** Migrates up to `count` keys, replacing any left by an earlier attempt. Returns 0 once none is left. See move-keys.ts. */
  moveKeys(slot: number, ip: string, count: number, receiver?: Receiver): Promise<number>;
  /** Deletes keys of a slot that it imports. The simulator has none. */
  discardImported?(keys: Buffer[]): Promise<void>;
}

export const tlsOptions = (tls: TrustedName | undefined) =>
  tls && { ca: tls.authority, servername: tls.name };

export type Connect = (ip: string, options: MemberOptions & { username?: string }) => RedisNode;

/** How long one MIGRATE may block a node. */
const moveTimeoutMs = 5000;

/** Connects lazily, so it never throws. Close it, or the connection keeps the process alive. */
export const connectRedis: Connect = (ip, { timeoutMs, signal, username, password, tls }) => {
  // If this node is reached over TLS, so are its peers.
  const port = portFor(tls !== undefined);
  const redis = new Redis({
    ...(password !== undefined && { password, ...(username && { username }) }),
    ...(tls && { tls: tlsOptions(tls) }),
    host: ip,
    port,
    lazyConnect: true,
    connectTimeout: timeoutMs,
    commandTimeout: timeoutMs,
    retryStrategy: () => null,
    maxRetriesPerRequest: 0,
    // At maxclients, the server sends an error and closes. A second write would fail before the error is read.
    disableClientInfo: true,
    maintNotifications: 'disabled',
  });
  shortenReadyCheck(redis);
  // An error reply during the handshake closes the connection, and commands see only the close.
  let refusal: Error | undefined;
  redis.on('error', (error: Error) => {
    if (error.name === 'ReplyError') refusal = error;
  });
  const abort = () => redis.disconnect();
  signal.addEventListener('abort', abort);

  async function call<Result>(name: string, run: () => Promise<Result>): Promise<Result> {
    signal.throwIfAborted();
    try {
      return await run();
    } catch (error) {
      signal.throwIfAborted();
      throw errorOf(refusal ?? error, `${name} on ${ip}`);
    }
  }
  const cluster = (...words: (string | number)[]) =>
    call(`CLUSTER ${words[0]}`, () => redis.call('CLUSTER', ...words)) as Promise<string>;

  const replication = () => call('INFO', () => redis.info('replication'));
  /** The start script reads the config file to see whether the server was a replica. */
  const rewriteConfig = () => call('CONFIG REWRITE', () => redis.config('REWRITE'));
  const needCopies = async (isNeeded: boolean) => {
    await call('CONFIG SET', () => redis.config('SET', 'min-replicas-to-write', isNeeded ? 1 : 0));
    await rewriteConfig();
  };
  const userNames = () => call('ACL USERS', () => redis.call('ACL', 'USERS')) as Promise<string[]>;

  return {
    setUser(name, secret, version, rules = [], previous = null) {
      const passwords = previous === null ? [secret] : [secret, previous];
      return call(`ACL SETUSER ${name}`, () => setUser(redis, { name, passwords, version, rules }));
    },
    aclList: () => call('ACL LIST', () => redis.call('ACL', 'LIST')) as Promise<string[]>,
    deleteUser: (name) => call(`ACL DELUSER ${name}`, () => deleteUser(redis, name)),
    async look() {
      // Pipelined for a consistent view. The first two fail outside cluster mode.
      const ofCluster = Promise.all([
        cluster('NODES'),
        cluster('INFO'),
        call('CONFIG GET', () => redis.config('GET', 'cluster-node-timeout')) as Promise<string[]>,
      ]);
      ofCluster.catch(() => undefined);
      const [info, [, value], names] = await Promise.all([
        call('INFO', () => infoOf(redis)),
        call('CONFIG GET', () => redis.config('GET', 'tls-replication')) as Promise<string[]>,
        userNames(),
      ]);
      const shown = redis.stream instanceof TLSSocket && redis.stream.getPeerCertificate()?.valid_from;
      // While the AOF cannot be written, Redis refuses PING, and quotes the operating system's error.
      const diskError = diskStatusOf(info).lacksRoom && diskErrorIn(await redis.ping().catch(messageOf));
      const syncedMib = Math.floor(Number(fieldOf(info, 'master_sync_read_bytes')) / 2 ** 20);
      const common = {
        ...(syncedMib > 0 && { syncedMib }),
        ...(diskError && { diskError }),
        ...usersIn(names),
        ...(value === 'yes' && { isSecure: true as const }),
        ...(shown && { certificateFromMs: Date.parse(shown) }),
      };
      if (!isInCluster(info)) {
        // While loading, it can be neither primary nor replica.
        if (isLoading(info))
          throw redisError(
            'REDIS_UNREACHABLE',
            `${ip} is still loading its data (${Math.floor(Number(fieldOf(info, 'loading_loaded_perc')))}%)`,
          );
        return { ...serverFact(info), ...common };
      }
      const [nodes, clusterInfo, [, nodeTimeout]] = await ofCluster;
      // A refusal must not make the node look lost.
      const indexes = modulesIn(info).includes('search')
        ? ((await redis.call('FT._LIST').catch(() => [])) as string[])
        : [];
      return {
        ...nodeFact(nodes, clusterInfo, info, Number(nodeTimeout)),
        ...common,
        ...(indexes.length > 0 && { indexes: indexes.sort() }),
      };
    },
    // Redis writes its AOF in the thread that answers.
    disk: (_, hasTimedOut) => readingOfSilence(addressOf(ip, port), hasTimedOut),
    drift: driftCheck(redis),
    settings: settingsCheck(redis),
    async volume() {
      const info = await call('INFO', () => infoOf(redis));
      const [aof = 0, data = 0] = ['aof_current_size', 'used_memory'].map((name) =>
        Number(fieldOf(info, name)),
      );
      // A rewrite or a full sync writes the data once more before it deletes the old files.
      return Number.isNaN(aof) ? undefined : ofFiles(aof + Math.min(aof, data));
    },
    async lead() {
      await needCopies(false);
      await call('REPLICAOF', () => redis.replicaof('NO', 'ONE'));
      await rewriteConfig();
    },
    async copy(address) {
      await call('REPLICAOF', () =>
        redis.replicaof(...(address === null ? noPrimary : ([address, port] as const))),
      );
      await rewriteConfig();
    },
    needCopies,
    position: async () => positionOf(await replication()),
    handOver: (address, replica, keepsSessions = false) =>
      call('FAILOVER', () => switchOver(redis, replica, { address: [address, port], keepsSessions, signal })),
    async acknowledge() {
      // GETACK has no reply, so it gets that of QUIT. A refusal only costs time.
      await Promise.allSettled([redis.call('REPLCONF', 'GETACK', '*'), redis.quit()]);
    },
    endClientSessions: () => call('CLIENT KILL', () => endClientSessions(redis)),
    async meet(address) {
      await cluster('MEET', address, port, busPort);
    },
    async forget(id) {
      try {
        await cluster('FORGET', id);
      } catch (error) {
        if (!/Unknown node/i.test(messageOf(error))) throw error;
      }
    },
    async addSlots(ranges) {
      await cluster('ADDSLOTSRANGE', ...ranges.flat());
    },
    async seizeSlots(ranges) {
      const words = ranges.flat().map(String);
      const reported = await call('CLUSTER ADDSLOTSRANGE', () =>
        redis
          .multi([
            ['cluster', 'DELSLOTSRANGE', ...words],
            ['cluster', 'ADDSLOTSRANGE', ...words],
            // The highest epoch wins (Redis Cluster specification, "Hash slots configuration propagation").
            ['cluster', 'BUMPEPOCH'],
          ])
          .exec(),
      );
      const refusal = reported?.find(([error]) => error)?.[0];
      if (refusal) throw redisError('REDIS_REFUSED', `CLUSTER ADDSLOTSRANGE on ${ip}: ${refusal.message}`);
    },
    async replicate(id) {
      await cluster('REPLICATE', id);
    },
    async takeOver(isForced) {
      await cluster('FAILOVER', ...(isForced ? ['TAKEOVER'] : []));
    },
    peers: async () => peersIn(String(await cluster('NODES'))),
    async libraries() {
      const all = (await call('FUNCTION LIST', () =>
        redis.callBuffer('FUNCTION', 'LIST', 'WITHCODE'),
      )) as Buffer[][];
      const entryIn = (fields: Buffer[], name: string): Buffer =>
        fields[fields.findIndex((each, index) => index % 2 === 0 && String(each) === name) + 1] as Buffer;
      return new Map(
        all.map((each) => [String(entryIn(each, 'library_name')), entryIn(each, 'library_code')]),
      );
    },
    async loadLibrary(code) {
      await call('FUNCTION LOAD', () => redis.call('FUNCTION', 'LOAD', 'REPLACE', code));
    },
    async openSlot(slot, move) {
      if ('to' in move) await cluster('SETSLOT', slot, 'MIGRATING', move.to);
      else await cluster('SETSLOT', slot, 'IMPORTING', move.from);
    },
    async epochs() {
      const info = String(await cluster('INFO'));
      const of = (name: string): number => Number(RegExp(`cluster_${name}_epoch:(\\d+)`).exec(info)?.[1]);
      return { own: of('my'), current: of('current') };
    },
    async giveSlot(slot, id) {
      await cluster('SETSLOT', slot, 'NODE', id);
    },
    async countKeys(slot) {
      return Number(await cluster('COUNTKEYSINSLOT', slot));
    },
    moveKeys(slot, address, count, receiver) {
      const auth = password === undefined ? [] : ['AUTH', password];
      const where = [address, port, '', 0, moveTimeoutMs];
      return call('MIGRATE', () => moveKeys(redis, { slot, count, where, auth, receiver }));
    },
    async discardImported(keys) {
      await call('UNLINK', () => redis.pipeline(keys.flatMap((key) => [['asking'], ['unlink', key]])).exec());
    },
    async configure(settings) {
      if (settings.size > 0)
        await call('CONFIG SET', () => redis.call('CONFIG', 'SET', ...[...settings].flat()));
    },
    async authorize({ password: first, other }) {
      const taken = [first, ...(other === undefined ? [] : [other])].map((each) => `>${each}`);
      try {
        await redis.config('SET', 'masterauth', first);
        for (const user of [ownUser, 'default'])
          await redis.call('ACL', 'SETUSER', user, 'on', '~*', '&*', '+@all', 'resetpass', ...taken);
      } catch {
        signal.throwIfAborted();
        // Drop the Redis error, which echoes the passwords.
        throw redisError('REDIS_REFUSED', `ACL SETUSER on ${ip}`);
      }
    },
    async secure(isSecure) {
      const value = isSecure ? 'yes' : 'no';
      const settings = {
        'tls-cluster': value,
        'tls-replication': value,
        'cluster-preferred-endpoint-type': isSecure ? 'hostname' : 'ip',
      };
      // Redis 7.0 recomputes its advertised ports only when one of these changes. A node restarted since TLS was
      // enabled sets neither.
      const announced = {
        'cluster-announce-port': clientPort,
        'cluster-announce-tls-port': isSecure ? tlsPort : 0,
      };
      const words = Object.entries({ ...settings, ...announced }).flat();
      await call('CONFIG SET', () => redis.call('CONFIG', 'SET', ...words));
      const info = await call('INFO', () => infoOf(redis));
      const { of } = isInCluster(info) ? { of: null } : serverFact(info);
      if (of === null || of === noPrimary[0]) return;
      await call('REPLICAOF', () => redis.replicaof(of, portFor(isSecure)));
      await rewriteConfig();
    },
    close() {
      signal.removeEventListener('abort', abort);
      redis.disconnect();
    },
  };
};
