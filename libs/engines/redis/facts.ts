import { type Answer, type Behind, behindByName, type Facts } from '../../sdk/internal/plan.ts';
import type { Replication } from './primary/facts.ts';

/** Parses the status of a Redis Cluster node into facts. */

export type RedisMemberStatus = Answer<NodeFact>;
export type RedisFacts = Facts<RedisMemberStatus>;

/** First and last slot. */
export type Range = [number, number];

/** See the Redis Cluster specification, "Key distribution model". */
export const slotCount = 16_384;

/** The batch of a migration. Most slots have few keys, so round trips dominate and concurrency pays off. */
export const slotsAtOnce = 16;

export interface NodeFact {
  id: string;
  version: string;
  /** The node reports all slots as served. */
  isWhole: boolean;
  /** Login as `default` failed, so this status was read as Quorate's own user. */
  refusesDefault?: true;
  /** In cluster mode: the names of its Search indexes. */
  indexes?: string[];
  /** The version of each managed ACL user. */
  users?: Record<string, string>;
  /** It connects to its peers over TLS. */
  isSecure?: true;
  /** The notBefore time of the certificate it presented. */
  certificateFromMs?: number;
  /** The last AOF write failed. The node rejects writes until one succeeds. */
  lacksRoom?: true;
  /** The cause is not a full volume, but this error. */
  diskError?: string;
  /** Replica only: the ID of its primary. */
  of: string | null;
  /** Replica only: the replication link is up. */
  isLinked: boolean;
  /** Replica only: it is eligible for automatic failover. */
  isElectable: boolean;
  /** Replica only: how much of a full sync it has received. A diskless one has no known size. */
  syncedMib?: number;
  /** Disconnected replica only: its replication offset. */
  offset?: number;
  /** Primary only: its lagging replicas, by address. */
  behind?: Record<string, Behind>;
  /** Replica only: `master_host`. */
  follows: string | null;
  slots: Range[];
  /** Slots that this node is migrating or importing. */
  moving: { slot: number; from?: string; to?: string }[];
  /** Reachable peers. IDs are shortened because every node lists all the others. */
  reaches: string[];
  /** Unreachable peers. */
  lost: LostNode[];
  /** Set only outside cluster mode. See primary/facts.ts. */
  copy?: Replication;
}

export interface LostNode {
  id: string;
  name: string;
  ip: string;
  /** A majority of primaries has marked it as failed. */
  isFailed: boolean;
  of: string | null;
  slots: Range[];
}

/**
 * How long a disconnected replica stays eligible for failover: ten node timeouts plus the ping period. A replica that
 * has not connected since it started is never eligible (Redis, "cluster-replica-validity-factor").
 */
const electableForSeconds = (nodeTimeoutMs: number): number => (10 * nodeTimeoutMs) / 1000 + 10;

function isElectable(info: string, nodeTimeoutMs: number): boolean {
  if (fieldOf(info, 'master_link_status') === 'up') return true;
  const seconds = Number(fieldOf(info, 'master_link_down_since_seconds') ?? -1);
  return seconds >= 0 && seconds < electableForSeconds(nodeTimeoutMs);
}

/** Ignores offset 0: a replica that has just finished a full sync has not reported its offset yet. */
export function laggingReplicas(info: string): Pick<NodeFact, 'behind'> {
  const written = Number(fieldOf(info, 'master_repl_offset'));
  const replicas = [...info.matchAll(/^slave\d+:ip=([^,]+),port=\d+,state=online,offset=([1-9]\d*)/gm)];
  const behind = behindByName(
    replicas.map(([, ip = '', offset]) => [ip, written - Number(offset)]),
    'bytes',
  );
  return behind ? { behind } : {};
}

export const diskStatusOf = (info: string): Pick<NodeFact, 'lacksRoom'> =>
  fieldOf(info, 'aof_last_write_status') === 'err' ? { lacksRoom: true } : {};

/** Valkey pins `redis_version` at 7.2.4. */
export const versionOf = (info: string): string =>
  fieldOf(info, 'valkey_version') ?? fieldOf(info, 'redis_version') ?? '';

export const shortId = (id: string): string => id.slice(0, 10);

/** Parses CLUSTER NODES, CLUSTER INFO and INFO. Omits values that change in a steady state. */
export function nodeFact(nodes: string, clusterInfo: string, info: string, nodeTimeoutMs = 5000): NodeFact {
  const lines = readLines(nodes);
  const own = lines.find(({ flags }) => flags.includes('myself'));
  if (!own) throw new Error('CLUSTER NODES does not list the node itself');
  const others = lines.filter((line) => line !== own && !line.flags.includes('handshake'));
  const isLinked = fieldOf(info, 'master_link_status') === 'up';
  const isReached = ({ flags, link }: NodeLine) =>
    link === 'connected' && !flags.some((flag) => ['fail', 'fail?', 'noaddr'].includes(flag));
  return {
    id: own.id,
    version: versionOf(info),
    isWhole: fieldOf(clusterInfo, 'cluster_state') === 'ok',
    of: own.of,
    isLinked,
    isElectable: isElectable(info, nodeTimeoutMs),
    ...(own.of !== null && !isLinked && { offset: Number(fieldOf(info, 'slave_repl_offset') ?? 0) }),
    ...laggingReplicas(info),
    ...diskStatusOf(info),
    follows: fieldOf(info, 'master_host') ?? null,
    slots: own.slots,
    moving: own.moving,
    reaches: others
      .filter(isReached)
      .map(({ id }) => shortId(id))
      .sort(),
    lost: others
      .filter((line) => !isReached(line))
      .map(({ id, name, ip, flags, of, slots }) => ({
        id,
        name,
        ip,
        isFailed: flags.includes('fail'),
        of,
        slots,
      }))
      .sort((a, b) => (a.id < b.id ? -1 : 1)),
  };
}

/** A node as another one lists it. A voter is a primary with slots that has not failed. */
export interface Peer {
  id: string;
  ip: string;
  of: string | null;
  isVoter: boolean;
  /** A majority of the primaries has found it unreachable. */
  hasFailed?: boolean;
}

export const peersIn = (nodes: string): Peer[] =>
  readLines(nodes).map(({ id, ip, of, slots, flags }) => ({
    id,
    ip,
    of,
    isVoter: slots.length > 0 && !flags.includes('fail'),
    hasFailed: flags.includes('fail'),
  }));

interface NodeLine {
  id: string;
  ip: string;
  name: string;
  flags: string[];
  of: string | null;
  link: string;
  slots: Range[];
  moving: NodeFact['moving'];
}

const readLines = (nodes: string): NodeLine[] =>
  nodes
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map(readLine);

/** `id ip:port@bus,hostname flags primary ping pong epoch link slot…` (Redis, "CLUSTER NODES"). */
function readLine(line: string): NodeLine {
  const [id = '', address = '', flags = '', of = '-', _ping, _pong, _epoch, link = '', ...slots] = line
    .trim()
    .split(' ');
  const [endpoint = '', name = ''] = address.split(',');
  return {
    // The host name is known only after the node itself has announced it.
    id,
    name: name.split('.')[0] || shortId(id),
    link,
    ip: endpoint.replace(/:\d+(@\d+)?$/, ''),
    flags: flags.split(','),
    of: of === '-' ? null : of,
    slots: slots.filter((slot) => !slot.startsWith('[')).map(readRange),
    moving: slots.filter((slot) => slot.startsWith('[')).flatMap(readMoving),
  };
}

function readRange(text: string): Range {
  const [first = 0, last = first] = text.split('-').map(Number);
  return [first, last];
}

/** `[500->-ID]` at its source, `[500-<-ID]` at its target. */
function readMoving(text: string): NodeFact['moving'] {
  const [, slot, arrow, id = ''] = /^\[(\d+)-([<>])-(\w+)\]$/.exec(text) ?? [];
  if (slot === undefined) return [];
  return [{ slot: Number(slot), ...(arrow === '>' ? { to: id } : { from: id }) }];
}

export const isInCluster = (info: string): boolean => fieldOf(info, 'cluster_enabled') === '1';

/** The value of a line `field:value`. */
export const fieldOf = (text: string, field: string): string | undefined =>
  new RegExp(`^${field}:(.*?)\\r?$`, 'm').exec(text)?.[1];

export const countOf = (slots: Range[]): number =>
  slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);

export const hasSlot = (slots: Range[], slot: number): boolean =>
  slots.some(([first, last]) => first <= slot && slot <= last);
