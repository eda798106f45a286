import { keeperOf } from '../backup/archiving.ts';
import { formatOrigin, originAnnotation, replacementAnnotation } from '../backup/origin.ts';
import type { ClaimFact } from '../facts/facts.ts';
import { mendServices } from '../objects/ensure.ts';
import { defaultKeep } from '../objects/pvc.ts';
import { durationMs } from '../spec/duration.ts';
import { deletions } from '../steps/deletions.ts';
import { deletePod, recordNotes } from '../steps/plan.ts';
import { keepClaim } from '../storage/keep-until.ts';
import { highestNumber, type Situation, type World } from '../world.ts';

/** What a cluster had before a restore stays at least for so long, in milliseconds, whatever its spec says of a deletion. */
const leastKeepMs = 24 * 3_600_000;

const keptUntilMs = ({ template, nowMs }: World): number =>
  nowMs + Math.max(leastKeepMs, durationMs(template.keepAfterDelete ?? defaultKeep) ?? 0);

/**
 * A restore asks for it: the cluster begins anew with a backup, with members that have other numbers. Before that, the members of
 * before end, and their claims are put aside. Clients find nobody until it has formed again.
 */
export const replacing: Situation = {
  reason: 'Replacing',
  decide(world) {
    const { resource, pods, claims, budgets, template, notes } = world;
    const { replacement } = resource;
    // One that somebody has changed asks for nothing: the Restore writes it again.
    if (!replacement || replacement === 'damaged') return undefined;
    const why = `it begins anew with the backup in ${replacement.folder}`;
    // Who keeps its log would take that of the new members for it.
    const keeper = keeperOf(world);
    const left = [...pods, ...claims, ...budgets, ...(keeper ? [keeper] : [])];
    if (left.length > 0) {
      const aside = (claim: ClaimFact) =>
        keepClaim(claim, keptUntilMs(world), 'a restore replaces what it has', true);
      // Of a node that is lost, Kubernetes takes no pod away by itself. The log that this one may go on with is of the life before.
      const message =
        keeper && left.length === 1
          ? `${why}: first pod ${keeper.name} ends; if its node is gone, kubectl -n ${world.cluster.namespace} delete pod ${keeper.name} --force`
          : `${why}: first ${pods.length} members end, and their claims are put aside`;
      return {
        message,
        about: left.map(({ name }) => name),
        steps: [
          ...mendServices(world, false),
          ...deletions({ type: 'budget', objects: budgets }, why),
          ...pods.filter(({ deleting }) => !deleting).map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`)),
          // A member that runs has its disk.
          ...(pods.length === 0 ? claims.map(aside) : []),
        ],
        requeueAfterMs: 1000,
      };
    }
    const { backedUpAtMs, drilledAtMs, version = template.version } = notes ?? {};
    const anew = {
      seeds: 0,
      lastNumber: highestNumber(world),
      formed: false,
      version,
      backedUpAtMs,
      drilledAtMs,
    };
    const annotations = { [originAnnotation]: formatOrigin(replacement), [replacementAnnotation]: null };
    // An open service would say that it has formed.
    const steps = [...mendServices(world, false), recordNotes(world, anew, why, annotations)];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};
