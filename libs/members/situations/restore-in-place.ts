import { archiverOf } from '../backup/archiving.ts';
import { formatOrigin, originAnnotation, replacementAnnotation } from '../backup/origin.ts';
import type { PvcFact } from '../facts/facts.ts';
import { ensureServices } from '../objects/ensure.ts';
import { defaultKeep } from '../objects/pvc.ts';
import { sourceIn } from '../source/pod.ts';
import { durationMs } from '../spec/duration.ts';
import { deletions } from '../steps/deletions.ts';
import { deletePod, recordState } from '../steps/plan.ts';
import { keepPvc } from '../storage/keep-until.ts';
import { highestNumber, type Situation, type World } from '../world.ts';

/** Minimum retention of the data that a restore replaces, regardless of `keepAfterDelete`. */
const minKeepMs = 24 * 3_600_000;

const keptUntilMs = ({ template, nowMs }: World): number =>
  nowMs + Math.max(minKeepMs, durationMs(template.keepAfterDelete ?? defaultKeep) ?? 0);

/**
 * In-place restore: the old members stop and their PVCs are set aside. The cluster then bootstraps from the backup
 * with new ordinals. It is unavailable until it has formed again.
 */
export const replacing: Situation = {
  reason: 'Replacing',
  decide(world) {
    const { resource, pods, claims, budgets, template, notes } = world;
    const { replacement } = resource;
    // An altered annotation is ignored. The Restore rewrites it.
    if (!replacement || replacement === 'damaged') return undefined;
    const why = `restoring in place from the backup in ${replacement.folder}`;
    // The log archiver would mistake the new members' log for the old one.
    const keeper = archiverOf(world);
    const left = [...pods, ...claims, ...budgets, ...(keeper ? [keeper] : [])];
    if (left.length > 0) {
      const aside = (claim: PvcFact) =>
        keepPvc(claim, keptUntilMs(world), 'a restore replaces its data', true);
      // Kubernetes does not remove pods from a lost node. Any log that this one still archives belongs to the old
      // data.
      const message =
        keeper && left.length === 1
          ? `${why}: waiting for pod ${keeper.name} to terminate; if its node is gone, kubectl -n ${world.cluster.namespace} delete pod ${keeper.name} --force`
          : `${why}: stopping ${pods.length} members and retaining their PVCs`;
      return {
        message,
        class: 'request',
        about: left.map(({ name }) => name),
        steps: [
          ...ensureServices(world, false),
          ...deletions({ type: 'budget', objects: budgets }, why),
          ...pods.filter(({ deleting }) => !deleting).map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`)),
          // A running member still uses its PVC.
          ...(pods.length === 0 ? claims.map(aside) : []),
        ],
        requeueAfterMs: 1000,
      };
    }
    const { backedUpAtMs, drilledAtMs, version = template.version } = notes ?? {};
    const source = sourceIn(world);
    const reset = {
      seeds: 0,
      lastNumber: highestNumber(world),
      formed: false,
      version,
      backedUpAtMs,
      drilledAtMs,
      // Otherwise spec.source would make it a new replica.
      ...(source && { source: { phase: 'Promoted' as const, sinceMs: world.nowMs, spec: source } }),
    };
    const annotations = { [originAnnotation]: formatOrigin(replacement), [replacementAnnotation]: null };
    // An open Service would indicate a formed cluster.
    const steps = [...ensureServices(world, false), recordState(world, reset, why, annotations)];
    return { message: why, class: 'request', steps, requeueAfterMs: 100 };
  },
};
