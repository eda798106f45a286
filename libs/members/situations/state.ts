import { clientServiceName, memberNumber } from '../names.ts';
import { clientService, serviceShape } from '../objects/services.ts';
import { lowestVersion } from '../spec/versions.ts';
import { type Notes, notesAnnotation } from '../state.ts';
import { recordNotes } from '../steps/plan.ts';
import { notesOn } from '../storage/pvc-retention.ts';
import { highestNumber, lastNumberOfServices, type Situation, type World } from '../world.ts';

/** The notes do not say what is: they are torn, gone, or of an earlier time. */

export const notesDamaged: Situation = {
  reason: 'NotesDamaged',
  decide(world) {
    const { notes } = world.resource;
    if (notes.state !== 'damaged' || hasLived(world)) return undefined;
    return {
      message: `the annotation ${notesAnnotation} cannot be read: ${notes.text.slice(0, 100)}`,
      blocked: {
        rule: 'a cluster is never bootstrapped twice',
        evidence: `the annotation ${notesAnnotation} exists but cannot be read, and nothing else of the cluster is left`,
        action:
          'put the annotation back as it was, or delete the resource and create it again for an empty cluster',
      },
    };
  },
};

/** Services and the budget are made after the notes are recorded, so one of them is as good a witness as a member. */
const hasLived = ({ services, budgets, pods, claims, cluster }: World): boolean =>
  services.length > 0 ||
  budgets.length > 0 ||
  [...pods, ...claims].some((fact) => memberNumber(cluster.name, fact.name) !== undefined);

/** The annotation was removed, but something of the cluster exists: so it may have formed. */
export const notesLost: Situation = {
  reason: 'NotesLost',
  decide(world) {
    if (world.notes || !hasLived(world)) return undefined;
    // In an upgrade the newer one may never have run, and the oldest is still what the cluster is.
    const versions = world.pods.map((pod) => pod.version).filter((found) => found !== '');
    const version = lowestVersion(versions) ?? world.wantedVersion;
    const lost: Notes = { seeds: 0, lastNumber: highestNumber(world), formed: true, version };
    const notes = notesOn(world.cluster.name, world.claims) ?? lost;
    const why = `the annotation ${notesAnnotation} is written again: it was removed, and the cluster still exists`;
    return { message: why, steps: [recordNotes(world, notes, why)], requeueAfterMs: 100 };
  },
};

/**
 * The notes are of an earlier time, as in a file that was saved then and applied again later. Where the cluster had not
 * formed yet, the members that are missing by their account would form a second cluster under the same service; and the
 * name of a member that held data would be given to another one. `evidenceOf` is what a database itself knows that shows
 * that it has formed.
 */
export const notesOutdated = <Where extends World>(
  evidenceOf: (world: Where, notes: Notes) => string | undefined = () => undefined,
): Situation<Where> => ({
  reason: 'NotesOutdated',
  decide(world) {
    const { notes } = world;
    if (!notes) return undefined;
    const { loading, ...loaded } = notes;
    const open = loading && openService(world);
    if (open) {
      const why = `the notes say that its backup is still to be brought in, but ${open}`;
      return { message: why, steps: [recordNotes(world, loaded, why)], requeueAfterMs: 100 };
    }
    const hasFormed = notes.formed ? undefined : (objectsOfFormed(world) ?? evidenceOf(world, notes));
    const given = lastNumberOfServices(world);
    if (!hasFormed && given <= notes.lastNumber) return undefined;
    const why = hasFormed
      ? `the notes say that the cluster has not formed, but it has: ${hasFormed}`
      : `the notes say that member number ${notes.lastNumber} was given last, but service ${world.cluster.name} says ${given}`;
    // A cluster gets more numbers than it began with only when it has formed.
    const corrected = { ...notes, lastNumber: highestNumber(world), formed: true };
    return { message: why, steps: [recordNotes(world, corrected, why)], requeueAfterMs: 100 };
  },
});

/** What is only made, or opened, after it was recorded that the cluster has formed. */
function objectsOfFormed(world: World): string | undefined {
  const [budget] = world.budgets;
  return openService(world) ?? (budget && `disruption budget ${budget.name} exists`);
}

function openService({ rules, cluster, template, services }: World): string | undefined {
  const client = clientServiceName(cluster.name);
  const open = serviceShape(clientService(rules, cluster, template, true));
  const isOpen = services.some(({ name, shape }) => name === client && shape === open);
  return isOpen ? `service ${client} leads to its members` : undefined;
}

/** Who votes is noted while members can say so. `votersOf`: their names, sorted; `forWhen`: what that is good for. */
export const votersNotedBy = <Where extends World>(
  votersOf: (world: Where) => string[] | undefined,
  forWhen = 'they have no majority',
): Situation<Where> => ({
  reason: 'VotersNoted',
  decide(world) {
    const { notes } = world;
    const voters = votersOf(world);
    if (!notes || !voters || notes.voters?.join() === voters.join()) return undefined;
    const why = `${voters.join(', ')} vote: noted for when ${forWhen}`;
    return { message: why, steps: [recordNotes(world, { ...notes, voters }, why)], requeueAfterMs: 100 };
  },
});
