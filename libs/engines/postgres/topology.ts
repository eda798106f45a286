import { isBeforeChange } from '../../members/facts/facts.ts';
import {
  type World as AnyWorld,
  isKept,
  type Member,
  memberNumber,
  membersOf,
  type PodFact,
} from '../../members/index.ts';
import type { PostgresSaid, ServerFact } from './facts.ts';
import type { PostgresSpec } from './resource.ts';
import type { Notes } from './state.ts';

/** The primary and its replicas, put together from what all servers said and from the notes, which say who is to lead. Pure. */

export type Leader = NonNullable<Notes['leader']>;

export type Server = Member<ServerFact>;

/** One that answers. */
export type Living = Server & { pod: PodFact; said: ServerFact };

export interface World extends AnyWorld<PostgresSpec, PostgresSaid, Notes> {
  /** All that have a pod or data, sorted by number. */
  servers: Server[];
  /** Who is to lead, by the notes; `undefined` where they name nobody, or its data is gone for good. */
  primary: Server | undefined;
  /** All others. */
  replicas: Server[];
  /** It gets all data for another major version, and is no member yet. */
  successor: Server | undefined;
  /** Of those that were members before such an upgrade. They are in nothing else. */
  former: Pick<AnyWorld, 'pods' | 'claims'>;
  /** By the spec, also where its data cannot be brought to it: `wantedVersion` is one that it can be brought to. */
  askedVersion: string;
  /** Settings that stay as members have them, and not as the spec asks for them. */
  keptLimits: string[];
}

type Seen = AnyWorld<PostgresSpec, PostgresSaid, Notes>;

/** The pods and claims of the members of now, and of those that were members before an upgrade or are to be after it. */
function generationsOf({ cluster, notes, resource, pods, claims }: Seen) {
  // A restore replaces all of them.
  const { before, successor } = resource.replacement ? {} : (notes ?? {});
  const generationOf = ({ name }: { name: string }) => {
    const number = memberNumber(cluster.name, name) ?? -1;
    if (before?.members.includes(number)) return 'former';
    return number === successor?.number ? 'next' : 'present';
  };
  const of = (wanted: string) => ({
    pods: pods.filter((pod) => generationOf(pod) === wanted),
    claims: claims.filter((claim) => generationOf(claim) === wanted),
  });
  return { present: of('present'), former: of('former'), next: of('next') };
}

export function serversOf(
  seen: Seen,
): Pick<World, 'pods' | 'claims' | 'servers' | 'primary' | 'replicas' | 'successor' | 'former'> {
  const { present, former, next } = generationsOf(seen);
  const servers = membersOf({ ...seen, ...present });
  const leader = seen.notes?.leader;
  const primary = servers.find(({ claim }) => claim !== undefined && claim.uid === leader?.claim);
  const replicas = servers.filter((server) => server !== primary);
  return { ...present, servers, primary, replicas, former, successor: membersOf({ ...seen, ...next })[0] };
}

export const isLiving = (server: Server | undefined): server is Living =>
  server?.said !== undefined && server.pod !== undefined;

/** It takes writes, by its own word. */
export const isLeading = (server: Server | undefined): server is Living =>
  isLiving(server) && server.said.isPrimary;

/** It is there, or its data is and will have a pod. */
export const hasReturned = ({ pod, claim }: Server): boolean => pod !== undefined || isKept(claim);

/** Those that copy the primary and will go on doing so. */
export const copying = ({ primary, replicas }: World): Living[] =>
  replicas
    .filter(isLiving)
    .filter(
      ({ said, pod, name }) =>
        said.isLinked &&
        said.follows === primary?.name &&
        primary.said?.copies.includes(name) &&
        !pod.deleting &&
        !isBeforeChange(pod),
    );

export const namesOf = (servers: { name: string }[]): string => servers.map(({ name }) => name).join(', ');
