import type { Facts } from '../../members/facts/facts.ts';
import type { Answer } from '../../reconciler/contract.ts';
import { type Behind, behindByName } from '../../reconciler/lag.ts';
import type { Copy } from './primary/facts.ts';

/** What a node of a Redis Cluster says, as a fact. Pure. */

export type RedisSaid = Answer<NodeFact>;
export type RedisFacts = Facts<RedisSaid>;

/** First and last slot. */
export type Range = [number, number];

/** How many slots there are (Redis Cluster specification, "Key distribution model"). */
export const slotCount = 16_384;

export interface NodeFact {
  id: string;
  version: string;
  /** Whether it finds all slots served. */
  isWhole: boolean;
  /** It refused the user `default`, and said this to Quorate's own user. */
  refusesDefault?: true;
  /** It comes to the others with TLS. */
  isSecure?: true;
  /** From when on the certificate is valid that it has shown us. */
  certificateFromMs?: number;
  /** It could not write its log, and takes no writes until it can. */
  lacksRoom?: true;
  /** Of a replica: the id of its primary. */
  of: string | null;
  /** Of a replica: whether it follows its primary at present. */
  isLinked: boolean;
  /** Of a replica: whether it would be elected where its primary is gone. */
  isElectable: boolean;
  /** Of a replica that does not follow its primary: how far it has what that had, in bytes. */
  offset?: number;
  /** Of a primary: the replicas that lack much of what it has, by their addresses. */
  behind?: Record<string, Behind>;
  /** Of a replica: the address at which it looks for its primary. */
  follows: string | null;
  slots: Range[];
  /** Slots that are being moved, as far as this node takes part. */
  moving: { slot: number; from?: string; to?: string }[];
  /** The others that it knows and reaches, by the beginnings of their ids: a hundred nodes list a hundred each. */
  reaches: string[];
  /** What it knows of the others. */
  lost: LostNode[];
  /** Of a server that is in no Redis Cluster: see primary/said.ts. */
  copy?: Copy;
}

/** A node that another one does not reach. */
export interface LostNode {
  id: string;
  name: string;
  ip: string;
  /** A majority of the primaries finds it failed. */
  isFailed: boolean;
  of: string | null;
  slots: Range[];
}

/**
 * For so long a replica without its primary is elected, in seconds: ten times the node timeout, and the time between two pings.
 * One that has not met its primary since it started never is, whatever keys it has (Redis, "cluster-replica-validity-factor").
 */
const electableForSeconds = 60;

function isElectable(info: string): boolean {
  if (fieldOf(info, 'master_link_status') === 'up') return true;
  const seconds = Number(fieldOf(info, 'master_link_down_since_seconds') ?? -1);
  return seconds >= 0 && seconds < electableForSeconds;
}

/** Of the answer to INFO. One that has just got a copy of all has not told its offset yet. */
export function lateReplicas(info: string): Pick<NodeFact, 'behind'> {
  const written = Number(fieldOf(info, 'master_repl_offset'));
  const replicas = [...info.matchAll(/^slave\d+:ip=([^,]+),port=\d+,state=online,offset=([1-9]\d*)/gm)];
  const behind = behindByName(
    replicas.map(([, ip = '', offset]) => [ip, written - Number(offset)]),
    'bytes',
  );
  return behind ? { behind } : {};
}

/** Of the answer to INFO. */
export const roomOf = (info: string): Pick<NodeFact, 'lacksRoom'> =>
  fieldOf(info, 'aof_last_write_status') === 'err' ? { lacksRoom: true } : {};

/** Of the answer to INFO. Valkey holds `redis_version` at 7.2.4. */
export const versionOf = (info: string): string =>
  fieldOf(info, 'valkey_version') ?? fieldOf(info, 'redis_version') ?? '';

export const shortId = (id: string): string => id.slice(0, 10);

/** Of the answers to CLUSTER NODES, CLUSTER INFO and INFO. What changes while nothing happens is left out. */
export function nodeFact(nodes: string, clusterInfo: string, info: string): NodeFact {
  const lines = nodes
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map(readLine);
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
    isElectable: isElectable(info),
    ...(own.of !== null && !isLinked && { offset: Number(fieldOf(info, 'slave_repl_offset') ?? 0) }),
    ...lateReplicas(info),
    ...roomOf(info),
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

/** `id ip:port@bus,hostname flags primary ping pong epoch link slot…` (Redis, "CLUSTER NODES"). */
function readLine(line: string): NodeLine {
  const [id = '', address = '', flags = '', of = '-', _ping, _pong, _epoch, link = '', ...slots] = line
    .trim()
    .split(' ');
  const [endpoint = '', name = ''] = address.split(',');
  return {
    // Its name is known only once it has said so itself.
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

/** By its answer to INFO. */
export const isInCluster = (info: string): boolean => fieldOf(info, 'cluster_enabled') === '1';

/** The value of a line `field:value`. */
export const fieldOf = (text: string, field: string): string | undefined =>
  new RegExp(`^${field}:(.*?)\\r?$`, 'm').exec(text)?.[1];

export const countOf = (slots: Range[]): number =>
  slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);

export const hasSlot = (slots: Range[], slot: number): boolean =>
  slots.some(([first, last]) => first <= slot && slot <= last);
