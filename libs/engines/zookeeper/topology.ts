import { type World as AnyWorld, claimOf, isKept, memberNumber } from '../../members/index.ts';
import type { ZookeeperSaid } from './facts.ts';
import type { ZookeeperSpec } from './resource.ts';

/** Who votes, put together from what all servers said. Pure. */

export interface World extends AnyWorld<ZookeeperSpec, ZookeeperSaid> {
  /** `undefined` where no member serves, so that none can tell. */
  voting: Voting | undefined;
}

export interface Voting {
  /** The names of the members that vote. */
  voters: string[];
  /** The number of the configuration that says so. */
  configuration: string;
  /** Where the members listen that know it. */
  ips: string[];
}

/** The newest configuration that a member tells of: another one may hear of it a moment later. */
export function votingOf({ facts, pods }: Pick<AnyWorld, 'facts' | 'pods'>): Voting | undefined {
  const answers = pods.flatMap(({ name, ip }) => {
    const said = facts.members[name] as ZookeeperSaid | undefined;
    return said?.ok && ip !== null ? [{ ip, ...said.value }] : [];
  });
  const configuration = answers
    .map((each) => each.configuration)
    .sort()
    .at(-1);
  const knowing = answers.filter((each) => each.configuration === configuration);
  const [first] = knowing;
  return first && { ...first, ips: knowing.map(({ ip }) => ip) };
}

export const numberIn = ({ cluster }: Pick<AnyWorld, 'cluster'>, name: string): number =>
  memberNumber(cluster.name, name) ?? 0;

/** It runs, or its data is there and it will. */
export const hasData = (world: AnyWorld, name: string): boolean =>
  world.pods.some((pod) => pod.name === name) || isKept(claimOf(world, numberIn(world, name)));

/** The newest last, as their names cannot be sorted. */
export const byNumber =
  (world: Pick<AnyWorld, 'cluster'>) =>
  (a: { name: string }, b: { name: string }): number =>
    numberIn(world, a.name) - numberIn(world, b.name);
