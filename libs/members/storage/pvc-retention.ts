import { isDeepStrictEqual } from 'node:util';
import { labels } from '../../kube/object.ts';
import type { Condition, Step } from '../../reconciler/contract.ts';
import { type ClaimFact, isKept } from '../facts/facts.ts';
import { memberNumber } from '../names.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import { ownLabels } from '../objects/owned.ts';
import { afterDelete, defaultKeep, foundAnnotation, outlivingAnnotations } from '../objects/pvc.ts';
import { durationMs } from '../spec/duration.ts';
import type { Notes } from '../state.ts';
import { isOpen } from '../state.ts';
import type { TakeClaim } from '../steps/pvcs.ts';
import type { World } from '../world.ts';

/**
 * Claims outlive their cluster, so that it can be had back. Kubernetes would delete what the resource owns, and the spec and the
 * notes are gone with it. So each claim says itself whose it is and how long it stays, and the first ones have the notes. Pure.
 */

/** So many claims have the notes: enough that one is left, and few enough that a change of them is quick. */
const mostWithNotes = 7;

const byNumber =
  (cluster: string) =>
  (a: { name: string }, b: { name: string }): number =>
    (memberNumber(cluster, a.name) ?? 0) - (memberNumber(cluster, b.name) ?? 0);

/** Those that have the notes, in the order in which a change of these is written to them. */
export const withNotes = ({ claims, cluster }: Pick<World, 'claims' | 'cluster'>): ClaimFact[] =>
  claims
    .filter(({ deleting }) => !deleting)
    .sort(byNumber(cluster.name))
    .slice(0, mostWithNotes);

/**
 * The notes that were in force when the cluster was deleted. What a change of them allows is done only when all have it, so the last
 * one tells.
 */
export function notesOn(cluster: string, claims: ClaimFact[]): Notes | undefined {
  const recorded = claims
    .toSorted(byNumber(cluster))
    .flatMap(({ afterDelete: said }) => (said?.notes.state === 'recorded' ? [said.notes.notes] : []));
  return recorded.at(-1);
}

/** Makes it a claim of this cluster, with all that it says for the time after that. */
export const taken = (
  { rules, cluster, template }: World,
  { name, uid, resourceVersion, group, madeFor, otherOwners }: ClaimFact,
  notes: Notes | undefined,
): TakeClaim => ({
  name,
  uid,
  resourceVersion,
  annotations: {
    ...outlivingAnnotations(rules, cluster, template, notes),
    ...(otherOwners && { [madeForAnnotation]: madeFor }),
  },
  ...(otherOwners && { ownerReferences: otherOwners }),
  labels: ownLabels(rules, cluster, name, group),
});

/** `found`: when the data of an earlier cluster was found on it. */
export function takeClaim(
  world: World,
  claim: ClaimFact,
  notes: Notes | undefined,
  why: string,
  found = claim.found,
): Step {
  const { annotations, ...seen } = taken(world, claim, notes);
  const args: TakeClaim = {
    ...seen,
    annotations: { ...annotations, ...(found !== undefined && { [foundAnnotation]: found }) },
  };
  return { step: 'takeClaim', subject: claim.name, why: `claim ${claim.name}: ${why}`, args };
}

/** Steps for claims that do not say all that, or something else: before anything that relies on it is done. */
export function mendClaims(world: World): Step[] {
  const { claims, cluster, template, notes } = world;
  const noted = withNotes(world);
  return claims
    .filter(({ deleting }) => !deleting)
    .flatMap((claim) => {
      // Where the notes on the resource are lost, those on its claims are what is left of them.
      const own = notes ? (noted.includes(claim) ? notes : undefined) : notesOn(cluster.name, [claim]);
      const isSame = isDeepStrictEqual(claim.afterDelete, afterDelete(template, own));
      const isMarked = !claim.isRestored && !(claim.isUnseen && hasData(claim) && notes?.formed !== false);
      if (isSame && claim.keepUntilMs === undefined && !claim.otherOwners && isMarked) return [];
      return [takeClaim(world, claim, own, 'says what is to become of it when its cluster is deleted')];
    });
}

/** What becomes of the claims of a deleted cluster: all go at once, so that nobody ever finds a part of the data. */
export interface Fate {
  /** `null`: they stay until a person decides. */
  untilMs: number | null;
  isOver: boolean;
}

export function fateOf(cluster: string, claims: ClaimFact[], nowMs: number): Fate {
  const marks = claims.flatMap(({ keepUntilMs }) => (keepUntilMs === undefined ? [] : [keepUntilMs]));
  // A restore of the namespace brings its PVCs before the resource, however long before.
  if (marks.includes(null) || claims.some(({ isRestored }) => isRestored))
    return { untilMs: null, isOver: false };
  const keepMs = Math.max(0, ...claims.map(keepMsOf));
  const notes = notesOn(cluster, claims);
  const isUnused = (notes !== undefined && !isOpen(notes)) || !claims.some(hasData);
  const untilMs = marks.length > 0 ? Math.max(...marks.map(Number)) : nowMs + (isUnused ? 0 : keepMs);
  return { untilMs, isOver: untilMs <= nowMs };
}

/** What somebody has made unreadable is no reason to delete data at once. */
const keepMsOf = ({ afterDelete: said }: ClaimFact): number =>
  said ? (durationMs(said.keep) ?? durationMs(defaultKeep) ?? 0) : 0;

const hasData = (claim: ClaimFact): boolean => isKept(claim) && claim.phase === 'Bound';

/** Says for life that a cluster began with data that it found, since whoever applied it may not have expected any. */
export function returned({ claims, cluster, rules }: World): Condition[] {
  const found = claims.find((claim) => claim.found !== undefined)?.found;
  if (found === undefined) return [];
  const { kind } = rules.resource;
  const selector = `${labels.engine}=${rules.name},${labels.cluster}=${cluster.name}`;
  const message = `at ${found} it found the data of the deleted ${kind} of this name, and has it since. To begin empty, delete it, then its claims (kubectl -n ${cluster.namespace} delete pvc --selector ${selector}), and apply it again`;
  return [{ type: 'Returned', status: 'True', reason: 'DataFound', message }];
}
