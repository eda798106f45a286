import type { Step } from '../../reconciler/contract.ts';
import { sortedJson } from '../../reconciler/digest.ts';
import { originAnnotation } from '../backup/origin.ts';
import { type ClaimFact, isKept, type PodFact } from '../facts/facts.ts';
import { memberName } from '../names.ts';
import { templateFor } from '../objects/member-template.ts';
import { memberPod } from '../objects/pod.ts';
import { memberClaim } from '../objects/pvc.ts';
import { type Notes, seedNumbers } from '../state.ts';
import { taken, withNotes } from '../storage/pvc-retention.ts';
import { claimOf, type World } from '../world.ts';
import type { SetImage } from './image.ts';
import type { CreateObject, DeleteObject } from './objects.ts';
import type { RecordNotes } from './state.ts';

/** Makes the steps of a plan: each names what it does and why, and carries what its precondition needs. Pure. */

/** Also on the claims that have them, so that they outlive the resource. */
export function recordNotes<Stored extends Notes>(
  world: World & { notes: Stored | undefined },
  notes: NoInfer<Stored>,
  why: string,
  annotations?: RecordNotes['annotations'],
): Step {
  const { uid, resourceVersion } = world.resource;
  const claims = withNotes(world).map((claim) => taken(world, claim, notes));
  const args: RecordNotes<Notes> = {
    uid,
    resourceVersion,
    notes,
    claims,
    ...(annotations && { annotations }),
  };
  return { step: 'recordNotes', why, args };
}

/** Spends a member's number, where that is not recorded yet: before its pod, so that no name is ever used twice. */
export function recordNumber(world: World, number: number): Step[] {
  const { notes } = world;
  if (!notes || notes.lastNumber >= number) return [];
  const why = `member number ${number}: given now, and never again to another member`;
  return [recordNotes(world, { ...notes, lastNumber: number }, why)];
}

/** The step that makes a member's claim; none where it exists or the cluster keeps no data on claims. */
export function createClaim(world: World, number: number): Step[] {
  const { rules, cluster } = world;
  const lastNumber = Math.max(world.notes?.lastNumber ?? 0, number);
  const notes = world.notes && { ...world.notes, lastNumber };
  const claim = isKept(claimOf(world, number))
    ? undefined
    : memberClaim(rules, cluster, templateFor(world, number), number, notes);
  if (!claim) return [];
  const { origin } = world.resource;
  if (origin && origin !== 'damaged')
    claim.metadata.annotations = { ...claim.metadata.annotations, [originAnnotation]: sortedJson(origin) };
  const args: CreateObject = { type: 'claim', object: claim };
  const why = `claim ${claim.metadata.name}: keeps the data of the member`;
  return [{ step: 'createClaim', subject: claim.metadata.name, why, args }];
}

/** Steps that make a member's pod, and its claim where the cluster keeps data on claims. */
export function createMember(world: World, number: number, start: unknown, why: string): Step[] {
  const { rules, cluster, spec } = world;
  const template = templateFor(world, number);
  const name = memberName(cluster.name, number);
  const claim = createClaim(world, number);
  const claimName = claimOf(world, number) || claim.length > 0 ? name : undefined;
  const beginning = beginningOf(world, number);
  const object = memberPod(rules, { cluster, spec, template, number, start, claimName, beginning });
  const args: CreateObject = { type: 'pod', object };
  return [...claim, { step: 'createPod', subject: name, why: `pod ${name}: ${why}`, args }];
}

/** Until the cluster has formed, its members begin with a backup, if it does: each with its share. */
function beginningOf({ resource: { origin }, notes, rules }: World, number: number) {
  if (rules.isLoaded || !notes || notes.formed || !origin || origin === 'damaged') return undefined;
  return { origin, share: { index: seedNumbers(notes).indexOf(number), of: notes.seeds } };
}

/** Deletes exactly this pod. `evidence` is for an engine whose step looks for it once more before it deletes. */
export function deletePod({ name, uid }: PodFact, why: string, evidence: object = {}): Step {
  const args: DeleteObject = { type: 'pod', name, uid, ...evidence };
  return { step: 'deletePod', subject: name, why, args };
}

export function deleteClaim({ name, uid }: ClaimFact, why: string, evidence: object = {}): Step {
  const args: DeleteObject = { type: 'claim', name, uid, ...evidence };
  return { step: 'deleteClaim', subject: name, why, args };
}

/** Deletes what nobody relies on as it is, e.g. because it was never put anywhere; unless anything of it has changed meanwhile. */
export function deleteUnused(type: 'pod' | 'claim', fact: PodFact | ClaimFact, why: string): Step {
  const { name, uid, resourceVersion } = fact;
  const args: DeleteObject = { type, name, uid, resourceVersion };
  const step = type === 'pod' ? 'deletePod' : 'deleteClaim';
  return { step, subject: name, why: `${type} ${name}: ${why}`, args };
}

/** Gives a pod another image, in place, whose process nobody relies on; unless the pod has changed meanwhile. */
export function setImage({ template }: World, pod: PodFact, version: string, why: string): Step {
  const { name, uid, resourceVersion } = pod;
  const image = template.imageOf(version);
  const args: SetImage = { name, uid, resourceVersion, image, version };
  return { step: 'setImage', subject: name, why: `pod ${name}: image ${image}: ${why}`, args };
}

/** Changes the version of a member in place, which restarts its process. `evidence` as in `deletePod`. */
export function restartAs(
  { template }: World,
  { name, uid }: PodFact,
  version: string,
  why: string,
  evidence: object = {},
): Step {
  const args: SetImage = { name, uid, image: template.imageOf(version), version, ...evidence };
  return { step: 'setImage', subject: name, why, args };
}
