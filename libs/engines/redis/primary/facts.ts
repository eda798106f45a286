import { fieldOf, lateReplicas, type NodeFact, roomOf, shortId, slotCount, versionOf } from '../facts.ts';

/** What a server says that is in no Redis Cluster: one of a primary and its replicas. Pure. */

/** Where a replica looks for its primary that is to have none: no server is there. */
export const nobody: [host: string, port: number] = ['127.0.0.1', 1];

export interface Position {
  /** Names the writes that it has (Redis, "replication ID"). Who leads after another begins a history of its own. */
  history: string;
  /** How far it has them, in bytes. */
  offset: number;
}

export interface Copy {
  history: string;
  /** As in a position; `null` while there may be more at any moment. */
  offset: number | null;
  /** As a primary, it takes writes only while a replica copies them. */
  needsCopies: boolean;
  /** It has copied nobody for so long that its primary of before has missed it. */
  isApart: boolean;
}

/**
 * A primary counts its replicas once a second, and misses one that has said nothing for so long, in seconds. Where it counts
 * none, it takes no writes.
 */
export const missedAfterSeconds = 3;

/** A primary says something each second. One that has not for so long is taken for lost, in seconds. */
const lostAfterSeconds = 5;

/** Of the answer to INFO. What changes while nothing happens is left out. */
export function serverFact(info: string): NodeFact {
  const numberOf = (field: string) => Number(fieldOf(info, field) ?? -1);
  const isPrimary = fieldOf(info, 'role') === 'master';
  const follows = fieldOf(info, 'master_host') ?? null;
  const isUp = fieldOf(info, 'master_link_status') === 'up';
  const isLinked = isUp && numberOf('master_last_io_seconds_ago') < lostAfterSeconds;
  const { history, offset } = positionOf(info);
  const downSeconds = numberOf('master_link_down_since_seconds');
  const hasCopiedNobody = !isPrimary && !isUp && downSeconds < 0;
  const apartSeconds = hasCopiedNobody ? numberOf('uptime_in_seconds') : downSeconds;
  return {
    id: shortId(fieldOf(info, 'run_id') ?? ''),
    version: versionOf(info),
    isWhole: isPrimary || isLinked,
    of: isPrimary ? null : (follows ?? ''),
    isLinked,
    isElectable: false,
    follows,
    moving: [],
    reaches: [],
    lost: [],
    ...lateReplicas(info),
    ...roomOf(info),
    slots: isPrimary ? [[0, slotCount - 1]] : [],
    copy: {
      history,
      offset: isPrimary || isUp ? null : offset,
      needsCopies: fieldOf(info, 'min_slaves_good_slaves') !== undefined,
      // Both count whole seconds, and the primary looks once in each.
      isApart: apartSeconds > missedAfterSeconds + 2,
    },
  };
}

/** Of the answer to INFO. */
export const positionOf = (info: string): Position => ({
  history: shortId(fieldOf(info, 'master_replid') ?? ''),
  offset: Number(fieldOf(info, 'master_repl_offset') ?? 0),
});

/** Whether it has yet to read its data, by its answer to INFO. */
export const isLoading = (info: string): boolean => fieldOf(info, 'loading') === '1';

/** Whether a primary is still letting a replica lead, by its answer to INFO. */
export const isHandingOver = (info: string): boolean =>
  (fieldOf(info, 'master_failover_state') ?? 'no-failover') !== 'no-failover';
