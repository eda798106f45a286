import type { Margin } from '../../reconciler/contract.ts';
import type { Rules } from '../rules.ts';
import type { Notes } from '../state.ts';
import { type Facts, isEnding, type PodFact } from './facts.ts';

/** Which members serve, and how many must. Pure. */

/** Kubernetes finds the member ready, as what it is to be, and what it says itself does not speak against it. */
export function servesIn({ rules, facts }: { rules: Rules; facts: Facts }, pod: PodFact): boolean {
  const said = facts.members[pod.name];
  return pod.ready && !isEnding(pod) && said !== undefined && (rules.serves?.(said) ?? true);
}

/** How many of so many members must serve for the database to. */
export const neededOf = ({ needed }: Rules, members: number): number => needed?.(members) ?? 1;

/** More than half: what databases ask for whose members vote. */
export const majorityOf = (members: number): number => Math.floor(members / 2) + 1;

export function marginOf(rules: Rules, facts: Facts): Margin | undefined {
  const { pods } = facts;
  if (!pods.ok || pods.value.length === 0) return undefined;
  const away = pods.value.filter((pod) => !servesIn({ rules, facts }, pod)).map(({ name }) => name);
  const of = pods.value.length;
  return { serving: of - away.length, of, needed: neededOf(rules, of), away };
}

/**
 * The margin of a database that elects nobody. Its primary serves alone, but it may be among those that are lost. Another one takes
 * over only while `heirsNeeded` of its followers are there; with `undefined`, none does.
 */
export function marginWithHeirs(
  counted: Margin,
  { resource, members }: Facts,
  heirsNeeded: (leader: NonNullable<Notes['leader']>) => number | undefined,
): Margin {
  const { serving, away } = counted;
  const leader = resource?.notes.state === 'recorded' ? resource.notes.notes.leader : undefined;
  if (!leader) return { ...counted, needed: Math.max(1, serving) };
  const serves = (name: string) => name in members && !away.includes(name);
  const heirsToSpare =
    Object.keys(leader.followers).filter(serves).length - (heirsNeeded(leader) || Number.POSITIVE_INFINITY);
  // However many followers are missing, the primary is enough.
  const spare = Math.max(-1, heirsToSpare) + (serves(leader.name) ? 1 : 0);
  return { ...counted, needed: serving - spare };
}
