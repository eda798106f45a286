import { type World as AnyWorld, isKept, type Member, membersOf, type PodFact } from '../../members/index.ts';
import { compareVersions } from '../../members/spec/versions.ts';
import type { Blocked } from '../../reconciler/blocked.ts';
import { isAlive, isServing, type MysqlFacts, type MysqlSaid, type ServerFact } from './facts.ts';
import type { MysqlSpec } from './resource.ts';
import { roles } from './rules.ts';

/** The group of the servers, put together from what all of them said. Pure. */

export type Server = Member<ServerFact>;

/** One that answers. */
export type Living = Server & { pod: PodFact; said: ServerFact };

export interface World extends AnyWorld<MysqlSpec, MysqlSaid> {
  facts: MysqlFacts;
  /** All that have a pod or data, sorted by number. */
  servers: Server[];
  /** Those that serve, in a group that has its majority. */
  group: Living[];
  /** Who of them takes writes. Where all do, the one that the service for the primary leads to. */
  primary: Living | undefined;
  /** By the spec, also where its data cannot be brought to it: `wantedVersion` is one that it can be brought to. */
  askedVersion: string;
  /** Why these two differ. */
  versionRefusal: Blocked | undefined;
}

export const isLiving = (server: Server): server is Living =>
  server.said !== undefined && server.pod !== undefined;

/** It is there, or its data is and will have a pod. */
export const isExpected = ({ pod, claim }: Server): boolean => pod !== undefined || isKept(claim);

export function groupOf(
  world: Pick<AnyWorld<MysqlSpec, MysqlSaid>, 'facts' | 'cluster' | 'pods' | 'claims'>,
): Pick<World, 'servers' | 'group' | 'primary'> {
  const servers = membersOf(world);
  const serving = servers.filter(isLiving).filter(({ said }) => isServing(said));
  const group = serving.filter((server) => !serving.some((other) => hasExpelled(other, server)));
  // For a moment one may still see the primary of before.
  const votes = group.flatMap(({ said }) => said.group.filter(({ isPrimary }) => isPrimary));
  const votesFor = ({ name }: Server) => votes.filter((peer) => peer.name === name).length;
  const leading = group.filter((server) => votesFor(server) > 0).sort((a, b) => votesFor(b) - votesFor(a));
  const [primary] = group.every(({ said }) => said.isMultiPrimary) ? leading.sort(byRank) : leading;
  return { servers, group, primary };
}

const sees = ({ said }: Living, { name }: Living): boolean => said.group.some((peer) => peer.name === name);

/** After a partition, an expelled member hears the others again and calls itself online for some seconds. */
const hasExpelled = (one: Living, other: Living): boolean => sees(other, one) && !sees(one, other);

const isFound = ({ pod }: Living): number => Number(pod.role === roles.primary);

/** Of several primaries, only those of the lowest version take writes. Clients stay with the one that they have. */
const byRank = (a: Living, b: Living): number =>
  compareVersions(a.said.version, b.said.version) || isFound(b) - isFound(a) || a.number - b.number;

/** Any of these is in a group that can take writes, or is about to be. */
export const isGrouped = ({ said }: Living): boolean => said.state !== 'offline' && isAlive(said);

export const namesOf = (servers: { name: string }[]): string => servers.map(({ name }) => name).join(', ');
