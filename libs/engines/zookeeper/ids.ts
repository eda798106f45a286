import { type ClusterName, memberHost } from '../../sdk/plan.ts';
import { ports } from './pod/start.ts';

/**
 * Server IDs are small, but member numbers grow without bound. So IDs wrap around after 254, and a number whose ID is
 * still in use is skipped.
 */

/** ID 255 is not allowed with TTL nodes ("Administrator's Guide"). */
const maxServerId = 254;

export const idOf = (number: number): number => ((number - 1) % maxServerId) + 1;

/** The first number after `last` whose ID is free. */
export function nextNumber(last: number, taken: number[]): number {
  const next = last + 1;
  return taken.some((number) => idOf(number) === idOf(next)) ? nextNumber(next, taken) : next;
}

export const voterLine = (cluster: ClusterName, number: number): string =>
  `server.${idOf(number)}=${memberHost(cluster, number)}:${ports.peer}:${ports.election}:participant`;
