import { memberHost } from '../../members/index.ts';
import type { ClusterName } from '../../members/names.ts';
import { ports } from './pod/start.ts';

/**
 * ZooKeeper knows its servers by small numbers, and members are numbered without an end. So an id follows from the number of a
 * member, and comes again after 254 others: a number whose id is still another member's is left out. Pure.
 */

/** 255 is not for servers of a cluster that has nodes with a time to live ("Administrator's Guide"). */
const mostIds = 254;

export const idOf = (number: number): number => ((number - 1) % mostIds) + 1;

/** The first number after `last` whose id none of these has. */
export function nextNumber(last: number, taken: number[]): number {
  const next = last + 1;
  return taken.some((number) => idOf(number) === idOf(next)) ? nextNumber(next, taken) : next;
}

/** A member that votes, as ZooKeeper's configuration has it. */
export const voterLine = (cluster: ClusterName, number: number): string =>
  `server.${idOf(number)}=${memberHost(cluster, number)}:${ports.peer}:${ports.election}:participant`;
