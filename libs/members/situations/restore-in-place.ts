import type { Step } from '../../reconciler/contract.ts';
import { counted } from '../../reconciler/counted.ts';
import { sortedJson } from '../../reconciler/digest.ts';
import { archiverOf } from '../backup/archiving.ts';
import { formatOrigin, type Origin, originAnnotation, replacementAnnotation } from '../backup/origin.ts';
import { type Replaced, replacedAnnotation } from '../backup/replaced.ts';
import type { PvcFact } from '../facts/facts.ts';
import { formatInert, inertAnnotation, inertParts, parseInert } from '../inert/parts.ts';
import { setAsideMs } from '../objects/pvc.ts';
import { recordState } from '../objects/record-state.ts';
import { sourceIn } from '../source/pod.ts';
import { isOpen, type StoredState } from '../state/stored.ts';
import { deletions } from '../steps/deletions.ts';
import { deletePod } from '../steps/plan.ts';
import { keepPvc } from '../storage/keep-until.ts';
import { highestNumber, type Situation, type World } from '../world.ts';
import { ensureServices } from './ensure-objects.ts';
import { minKeepMs, undoingRestore } from './undo-restore.ts';

/**
 * Restores a backup into an existing cluster. The Restore asks for that with an annotation (`resource.replacement`). Pure.
 *
 * 1. Close the client Service, and delete the PDBs and the pods.
 * 2. Once the pods are gone, record the old PVCs for an undo (undo-restore.ts), and set them aside with a retention time.
 * 3. Once the log archiver is gone too, reset the stored state to "not bootstrapped", and make the backup the cluster's origin.
 * 4. The rest of the runbook bootstraps from that origin, with new ordinals. The cluster is unavailable until it has formed again.
 *
 * Invariant: the old PVCs are not deleted here, and none is set aside while a member's pod exists.
 */

const keptUntilMs = ({ template, nowMs }: World): number =>
  nowMs + Math.max(minKeepMs, setAsideMs(template.keepAfterDelete));

/** Step 1. */
export const stopAll = (world: World, why: string): Step[] => [
  ...ensureServices(world, false),
  ...deletions({ type: 'budget', objects: world.budgets }, why),
  ...world.pods.filter(({ deleting }) => !deleting).map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`)),
];

/** Without seeds the cluster bootstraps again. The times of its backups and drills carry over. */
export function unbootstrapped(world: World): StoredState {
  const { backedUpAtMs, schedules, drilledAtMs, version = world.template.version } = world.notes ?? {};
  return {
    seeds: 0,
    lastNumber: highestNumber(world),
    formed: false,
    version,
    backedUpAtMs,
    ...(schedules && { schedules }),
    drilledAtMs,
  };
}

export const replacing: Situation = {
  reason: 'Replacing',
  decide(world) {
    const { resource, pods, claims, budgets, notes } = world;
    const { replacement } = resource;
    const undoing = undoingRestore(world);
    if (undoing) return undoing;
    // An altered annotation is ignored. The Restore rewrites it.
    if (!replacement || replacement === 'damaged') return undefined;
    const why = `restoring in place from the backup in ${replacement.folder}`;
    // The log archiver must end too, or it would mistake the new members' log for the old one.
    const archiver = archiverOf(world);
    const left = [...pods, ...claims, ...budgets, ...(archiver ? [archiver] : [])];
    if (left.length > 0) {
      const setAside = (claim: PvcFact) =>
        keepPvc(claim, keptUntilMs(world), 'a restore replaces its data', true);
      // Kubernetes does not remove pods from a lost node. Forcing the archiver's deletion is safe: any log that it still archives
      // belongs to the old data.
      const message =
        archiver && left.length === 1
          ? `${why}: waiting for pod ${archiver.name} to terminate; if its node is gone, kubectl -n ${world.cluster.namespace} delete pod ${archiver.name} --force`
          : `${why}: stopping ${counted(pods.length, 'member and retaining its PVC', 'members and retaining their PVCs')}`;
      return {
        message,
        class: 'request',
        about: left.map(({ name }) => name),
        steps: [
          ...stopAll(world, why),
          // A running member still uses its PVC.
          ...(pods.length === 0 ? [...recordReplaced(world), ...claims.map(setAside)] : []),
        ],
        requeueAfterMs: 1000,
      };
    }
    const source = sourceIn(world);
    const adoption = notes?.source?.adoption;
    // Step 3.
    const reset = {
      ...unbootstrapped(world),
      // The cluster counts as promoted, or `spec.source` would make it a new replica.
      ...(source && {
        source: {
          phase: 'Promoted' as const,
          sinceMs: world.nowMs,
          spec: source,
          ...(adoption && { adoption }),
        },
      }),
    };
    const annotations = {
      [originAnnotation]: formatOrigin(replacement),
      [replacementAnnotation]: null,
      ...inertWith(world, replacement),
    };
    // The client Service is closed first. `stateOutdated` in state.ts would take an open one as evidence of a formed cluster.
    const steps = [...ensureServices(world, false), recordState(world, reset, why, annotations)];
    return { message: why, class: 'request', steps, requeueAfterMs: 100 };
  },
};

/** Records the old PVCs and state for an undo. The PVCs of a restore that never finished do not displace those from before it. */
function recordReplaced(world: World): Step[] {
  const { notes, claims, resource, template } = world;
  if (!notes || !isOpen(notes) || claims.every(({ uid }) => resource.replaced?.claims.includes(uid)))
    return [];
  const inert = template.inert && formatInert(template.inert.parts);
  const replaced: Replaced = { claims: claims.map(({ uid }) => uid), notes, inert };
  const annotations = {
    [replacedAnnotation]: sortedJson(replaced),
    // What is turned off in this copy may be recorded only on the PVCs that are set aside, so the resource gets it too.
    ...(inert && { [inertAnnotation]: inert }),
  };
  return [
    recordState(world, notes, 'recording the old PVCs, so that the restore can be undone', annotations),
  ];
}

/**
 * The annotation that lists what is turned off in a copy (inert/). A restore may turn more off, and turns nothing on. The sidecars
 * belong to the cluster, not to its data, so the restore does not change them.
 */
function inertWith({ template }: World, origin: Origin): Record<string, string> {
  const added = parseInert(origin.inert)?.filter((part) => part !== 'sidecars') ?? [];
  const all = [...added, ...(template.inert?.parts ?? [])];
  return added.length > 0
    ? { [inertAnnotation]: formatInert(inertParts.filter((part) => all.includes(part))) }
    : {};
}
