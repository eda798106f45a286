import { isDeepStrictEqual } from 'node:util';
import { labels } from '../../kube/object.ts';
import type { Condition, Step } from '../../reconciler/contract.ts';
import { isKept, type PvcFact } from '../facts/facts.ts';
import { afterDelete, foundAnnotation } from '../objects/pvc.ts';
import { byNumber, takePvcArgs, withState } from '../objects/record-state.ts';
import { durationMs } from '../spec/duration.ts';
import type { StoredState } from '../state/stored.ts';
import { isOpen } from '../state/stored.ts';
import type { TakePvc } from '../steps/actions/pvcs.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';

/**
 * PVCs outlive their cluster, so that it can be recreated. The resource's spec and state are deleted with it, so each
 * PVC records its owner and retention, and the first few also hold the state. Pure.
 */

/**
 * The state at the cluster's deletion, from the copies on its PVCs. A change takes effect only once all of them have it. If they
 * differ, the copy on the PVC with the highest ordinal counts.
 */
export function stateOn(cluster: string, claims: PvcFact[]): StoredState | undefined {
  const recorded = claims
    .toSorted(byNumber(cluster))
    .flatMap(({ afterDelete: report }) => (report?.notes.state === 'recorded' ? [report.notes.notes] : []));
  return recorded.at(-1);
}

/**
 * The step that marks a PVC as this cluster's, with its retention and with `notes`, if given. `found`: when the data of an earlier
 * cluster was found on it.
 */
export function takePvc(
  world: World,
  claim: PvcFact,
  notes: StoredState | undefined,
  why: string,
  found = claim.found,
): Step {
  const { annotations, ...seen } = takePvcArgs(world, claim, notes);
  const args: TakePvc = {
    ...seen,
    annotations: { ...annotations, ...(found !== undefined && { [foundAnnotation]: found }) },
  };
  return sharedStep('takeClaim', { subject: claim.name, why: `PVC ${claim.name}: ${why}`, args });
}

/** Repairs missing or wrong PVC annotations. This must precede any step that relies on them. */
export function ensurePvcs(world: World): Step[] {
  const { claims, cluster, template, notes } = world;
  const noted = withState(world);
  return claims
    .filter(({ deleting }) => !deleting)
    .flatMap((claim) => {
      const currentState = noted.includes(claim) ? notes : undefined;
      // If the resource's state is lost, the copies on the PVCs are all that remains, so each PVC keeps its own.
      const own = notes ? currentState : stateOn(cluster.name, [claim]);
      const isSame = isDeepStrictEqual(claim.afterDelete, afterDelete(template, own));
      // A PVC with data records its own uid, by which a copy of it, as Velero makes one, is recognized. `isUnseen`: it has none yet.
      const isMarked = !claim.isRestored && !(claim.isUnseen && hasData(claim) && notes?.formed !== false);
      if (isSame && claim.keepUntilMs === undefined && !claim.otherOwners && isMarked) return [];
      return [takePvc(world, claim, own, 'recording its retention after a deletion of the cluster')];
    });
}

/** The PVCs of a deleted cluster are deleted together, so that a recreated cluster never finds partial data. */
export interface Fate {
  /** `null` means until a user decides. */
  untilMs: number | null;
  isOver: boolean;
}

/**
 * Until when the PVCs of a deleted cluster are retained. If some have a `keep-until` label, the latest one counts. Otherwise the
 * longest `keepAfterDelete` begins at `nowMs`, unless the cluster never opened to clients or has no data.
 */
export function retentionOf(cluster: string, claims: PvcFact[], nowMs: number): Fate {
  const marks = claims.flatMap(({ keepUntilMs }) => (keepUntilMs === undefined ? [] : [keepUntilMs]));
  // `null` means forever. And a restore of the namespace brings its PVCs before the resource, however long before, so they stay too.
  if (marks.includes(null) || claims.some(({ isRestored }) => isRestored))
    return { untilMs: null, isOver: false };
  const keepMs = Math.max(0, ...claims.map(keepMsOf));
  const notes = stateOn(cluster, claims);
  const isUnused = (notes !== undefined && !isOpen(notes)) || !claims.some(hasData);
  const untilMs = marks.length > 0 ? Math.max(...marks.map(Number)) : nowMs + (isUnused ? 0 : keepMs);
  return { untilMs: untilMs === Infinity ? null : untilMs, isOver: untilMs <= nowMs };
}

/** The PVC's `keepAfterDelete`. Whatever is no duration means forever. */
const keepMsOf = ({ afterDelete: report }: PvcFact): number =>
  report ? (durationMs(report.keep) ?? Infinity) : 0;

/** `lacks` is ignored: a PVC whose member has lost another volume still has a part of the data, which is worth retaining. */
const hasData = ({ lacks: _lacks, ...claim }: PvcFact): boolean => isKept(claim) && claim.phase === 'Bound';

/** Permanently reports that the cluster started from existing data, which the user may not have expected. */
export function returned({ claims, cluster, rules }: World): Condition[] {
  const found = claims.find((claim) => claim.found !== undefined)?.found;
  if (found === undefined) return [];
  const { kind } = rules.resource;
  const selector = `${labels.engine}=${rules.name},${labels.cluster}=${cluster.name}`;
  const message = `at ${found} it adopted the data of the deleted ${kind} of this name. To start empty, delete it, then its PVCs (kubectl -n ${cluster.namespace} delete pvc --selector ${selector}), and apply it again`;
  return [{ type: 'Returned', status: 'True', reason: 'DataFound', message }];
}
