import { setTimeout as sleep } from 'node:timers/promises';
import { TLSSocket } from 'node:tls';
import { Redis } from 'ioredis';
import { messageOf } from '../../../errors/catalogue.ts';
import type { MemberOptions, TrustedName } from '../../../members/auth/credentials.ts';
import type { Passwords } from '../../../members/auth/password.ts';
import { ownUser } from '../account.ts';
import { errorOf, redisError } from '../errors.ts';
import { isInCluster, type NodeFact, nodeFact, type Range } from '../facts.ts';
import { busPort, clientPort, portFor, tlsPort } from '../ports.ts';
import { isHandingOver, isLoading, nobody, type Position, positionOf, serverFact } from '../primary/facts.ts';

/**
 * One Redis server. Every call ends within the client's timeout and throws an error of errors.ts, or the signal's reason where
 * the signal was aborted.
 */
export interface RedisNode extends ClusterCommands, CopyCommands {
  /** All that a pass wants to know of it. */
  look(): Promise<NodeFact>;
  /** Takes these settings all at once, or none of them. */
  configure(settings: Map<string, string>): Promise<void>;
  /** Takes these passwords and no other; as a replica, it comes to its primary with the first. */
  authorize(passwords: Passwords): Promise<void>;
  /** Comes to the others with TLS from now on, or without. All are told at once. */
  secure(isSecure: boolean): Promise<void>;
  close(): void;
}

/** What a server does outside of a Redis Cluster, and refuses as a part of one. */
export interface CopyCommands {
  /** Takes writes from now on, whether anybody copies them or not. */
  lead(): Promise<void>;
  /** Becomes a replica of the server at that address; of nobody (`null`) it takes no writes and keeps what it has. */
  copy(ip: string | null): Promise<void>;
  /** As a primary, takes writes only while a replica copies them; or, with `false`, always. */
  needCopies(isNeeded: boolean): Promise<void>;
  /** What it has at this moment. */
  position(): Promise<Position>;
  /**
   * Lets its replica at that address lead, which first gets all that it has; writes wait meanwhile. Where that takes too long, all
   * stays as it was.
   */
  handOver(ip: string): Promise<void>;
}

/** What a node of a Redis Cluster does, and any other server refuses. */
export interface ClusterCommands {
  /** Makes it know the node at this address, and through it all that that one knows. Addresses only: names are refused. */
  meet(ip: string): Promise<void>;
  /**
   * Forgets a node for a minute; when all do so within that time, it is gone. Not an error where it is not known. Its own
   * replicas refuse.
   */
  forget(id: string): Promise<void>;
  /** Takes slots that nobody has. */
  addSlots(ranges: Range[]): Promise<void>;
  /** Takes slots that it finds to be another node's, without asking anybody: all others believe it. */
  seizeSlots(ranges: Range[]): Promise<void>;
  /** Becomes a replica of that primary; only a node without slots can. What it had is lost. */
  replicate(id: string): Promise<void>;
  /** A replica takes over from its primary, which stops writes meanwhile: nothing is lost. It has begun when this ends. */
  takeOver(): Promise<void>;
  /** Opens a slot for its keys to move from here, where it is, or to here, where it is not. */
  openSlot(slot: number, move: { to: string } | { from: string }): Promise<void>;
  /** Notes whose slot it is, and closes it. */
  giveSlot(slot: number, id: string): Promise<void>;
  /** How many keys of a slot it has, whosever the slot is. */
  countKeys(slot: number): Promise<number>;
  /**
   * Moves up to so many keys of a slot to the node at that address, over any that an attempt before has left there. Answers
   * how many there were.
   */
  moveKeys(slot: number, ip: string, count: number): Promise<number>;
}

export const tlsOptions = (tls: TrustedName | undefined) =>
  tls && { ca: tls.authority, servername: tls.name };

export type Connect = (ip: string, options: MemberOptions & { username?: string }) => RedisNode;

/** For how long a node may be held up by the keys of one move, in milliseconds. */
const moveTimeoutMs = 5000;

/** For how long writes may wait for a replica that is to lead, in milliseconds. It says what it has once a second. */
const handOverTimeoutMs = 2500;

/** Connects with the first call, so it never throws; close it, or its connection keeps the process alive. */
export const connectRedis: Connect = (ip, { timeoutMs, signal, username, password, tls }) => {
  // Where it is spoken to with TLS, the others are, too.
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
    // A server with no connection left says so and closes. A second write would fail before that is read.
    disableClientInfo: true,
  });
  // A refusal while it connects closes the connection, and calls hear only of that.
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
  /** Its next start reads in its file whether it was told to copy somebody. */
  const noteCopying = () => call('CONFIG REWRITE', () => redis.config('REWRITE'));
  const needCopies = async (isNeeded: boolean) => {
    await call('CONFIG SET', () => redis.config('SET', 'min-replicas-to-write', isNeeded ? 1 : 0));
    await noteCopying();
  };

  return {
    async look() {
      // All at once, so that they tell of one moment. Outside of a cluster the first two are refused.
      const ofCluster = Promise.all([cluster('NODES'), cluster('INFO')]);
      ofCluster.catch(() => undefined);
      const [info, [, value]] = await Promise.all([
        call('INFO', () => redis.info('everything')),
        call('CONFIG GET', () => redis.config('GET', 'tls-replication')) as Promise<string[]>,
      ]);
      const shown = redis.stream instanceof TLSSocket && redis.stream.getPeerCertificate()?.valid_from;
      const secured = {
        ...(value === 'yes' && { isSecure: true as const }),
        ...(shown && { certificateFromMs: Date.parse(shown) }),
      };
      if (!isInCluster(info)) {
        // Until it has read its data, it can neither lead nor copy.
        if (isLoading(info)) throw redisError('REDIS_UNREACHABLE', `${ip} is still reading its data`);
        return { ...serverFact(info), ...secured };
      }
      const [nodes, clusterInfo] = await ofCluster;
      return { ...nodeFact(nodes, clusterInfo, info), ...secured };
    },
    async lead() {
      await needCopies(false);
      await call('REPLICAOF', () => redis.replicaof('NO', 'ONE'));
      await noteCopying();
    },
    async copy(address) {
      await call('REPLICAOF', () =>
        redis.replicaof(...(address === null ? nobody : ([address, port] as const))),
      );
      await noteCopying();
    },
    needCopies,
    position: async () => positionOf(await replication()),
    async handOver(address) {
      const words = ['TO', address, port, 'TIMEOUT', handOverTimeoutMs];
      await call('FAILOVER', () => redis.call('FAILOVER', ...words));
      const endMs = performance.now() + 2 * handOverTimeoutMs;
      while (isHandingOver(await replication()) && performance.now() < endMs)
        await sleep(20, undefined, { signal });
    },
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
      const told = await call('CLUSTER ADDSLOTSRANGE', () =>
        redis
          .multi([
            ['cluster', 'DELSLOTSRANGE', ...words],
            ['cluster', 'ADDSLOTSRANGE', ...words],
            // The newest word on a slot counts (Redis Cluster specification, "Hash slots configuration propagation").
            ['cluster', 'BUMPEPOCH'],
          ])
          .exec(),
      );
      const refusal = told?.find(([error]) => error)?.[0];
      if (refusal) throw redisError('REDIS_REFUSED', `CLUSTER ADDSLOTSRANGE on ${ip}: ${refusal.message}`);
    },
    async replicate(id) {
      await cluster('REPLICATE', id);
    },
    async takeOver() {
      await cluster('FAILOVER');
    },
    async openSlot(slot, move) {
      if ('to' in move) await cluster('SETSLOT', slot, 'MIGRATING', move.to);
      else await cluster('SETSLOT', slot, 'IMPORTING', move.from);
    },
    async giveSlot(slot, id) {
      await cluster('SETSLOT', slot, 'NODE', id);
    },
    async countKeys(slot) {
      return Number(await cluster('COUNTKEYSINSLOT', slot));
    },
    async moveKeys(slot, address, count) {
      const keys = (await call('CLUSTER GETKEYSINSLOT', () =>
        redis.callBuffer('CLUSTER', 'GETKEYSINSLOT', slot, count),
      )) as Buffer[];
      if (keys.length === 0) return 0;
      const auth = password === undefined ? [] : ['AUTH', password];
      const where = [address, port, '', 0, moveTimeoutMs];
      await call('MIGRATE', () => redis.call('MIGRATE', ...where, 'REPLACE', ...auth, 'KEYS', ...keys));
      return keys.length;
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
        // Redis repeats in its refusal what it was given.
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
      // Only for another one of these, Redis 7.0 thinks again of the ports that it tells clients of itself. A node that has started
      // since it turned to TLS announces neither.
      const announced = {
        'cluster-announce-port': clientPort,
        'cluster-announce-tls-port': isSecure ? tlsPort : 0,
      };
      const words = Object.entries({ ...settings, ...announced }).flat();
      await call('CONFIG SET', () => redis.call('CONFIG', 'SET', ...words));
      const info = await call('INFO', () => redis.info('everything'));
      const { of } = isInCluster(info) ? { of: null } : serverFact(info);
      if (of === null || of === nobody[0]) return;
      await call('REPLICAOF', () => redis.replicaof(of, portFor(isSecure)));
      await noteCopying();
    },
    close() {
      signal.removeEventListener('abort', abort);
      redis.disconnect();
    },
  };
};
