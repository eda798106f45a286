import { clientServiceName, memberNumber } from '../names.ts';
import { recordState } from '../objects/record-state.ts';
import { clientService, serviceShape } from '../objects/services.ts';
import { lowestVersion } from '../spec/versions.ts';
import { type StoredState, stateAnnotation } from '../state/stored.ts';
import { stateOn } from '../storage/pvc-retention.ts';
import { highestNumber, lastNumberOfServices, type Situation, type World } from '../world.ts';

/**
 * Situations in which the stored state, the annotation `quorate.io/notes`, is corrupt, missing or outdated. They rebuild it from the
 * cluster's other objects, and opening.ts lists them before anything that relies on it. Pure.
 *
 * Invariant: a cluster that may have formed is never bootstrapped again, and no member's ordinal is used twice.
 */

/** The annotation cannot be read, and no object is left to rebuild it from. If one is, `stateLost` applies. */
export const stateDamaged: Situation = {
  reason: 'NotesDamaged',
  decide(world) {
    const { notes } = world.resource;
    if (notes.state !== 'damaged' || hasObjects(world)) return undefined;
    return {
      message: `the annotation ${stateAnnotation} cannot be read: ${notes.text.slice(0, 100)}`,
      blocked: {
        rule: 'a cluster is never bootstrapped twice',
        evidence: `the annotation ${stateAnnotation} exists but cannot be read, and nothing else of the cluster is left`,
        action: 'restore the annotation, or delete and recreate the resource for an empty cluster',
      },
    };
  },
};

/**
 * Whether any object of the cluster exists. Services and the PDB are created after the state is recorded, so they count like a
 * member.
 */
const hasObjects = ({ services, budgets, pods, claims, cluster }: World): boolean =>
  services.length > 0 ||
  budgets.length > 0 ||
  [...pods, ...claims].some((fact) => memberNumber(cluster.name, fact.name) !== undefined);

/**
 * The annotation is removed or unreadable, but objects exist, so the cluster may have formed. The PVCs' copy is preferred to a
 * guess.
 */
export const stateLost: Situation = {
  reason: 'NotesLost',
  decide(world) {
    if (world.notes || !hasObjects(world)) return undefined;
    // During an upgrade the newer version may never have run, so use the oldest.
    const versions = world.pods.map((pod) => pod.version).filter((found) => found !== '');
    const version = lowestVersion(versions) ?? world.wantedVersion;
    const { isThrowAway } = world.template;
    const lost: StoredState = {
      seeds: 0,
      lastNumber: highestNumber(world),
      formed: true,
      version,
      ...(isThrowAway && { isThrowAway }),
    };
    const notes = stateOn(world.cluster.name, world.claims) ?? lost;
    const why = `rebuilding the annotation ${stateAnnotation}: it was removed, but the cluster still exists`;
    return { message: why, steps: [recordState(world, notes, why)], requeueAfterMs: 100 };
  },
};

/**
 * The state is stale, e.g. from a saved manifest that was applied again. If it says "not formed", the missing members
 * would bootstrap a second cluster behind the same Service, and a member's name could be reused. `evidenceOf` is the
 * database's own evidence that it has formed.
 */
export const stateOutdated = <Where extends World>(
  evidenceOf: (world: Where, notes: StoredState) => string | undefined = () => undefined,
): Situation<Where> => ({
  reason: 'NotesOutdated',
  decide(world) {
    const { notes } = world;
    if (!notes) return undefined;
    const { loading, ...loaded } = notes;
    const open = loading && openService(world);
    if (open) {
      const why = `the stored state says that the backup is not loaded yet, but ${open}`;
      return { message: why, steps: [recordState(world, loaded, why)], requeueAfterMs: 100 };
    }
    const evidenceOfFormed = notes.formed ? undefined : (objectsOfFormed(world) ?? evidenceOf(world, notes));
    const lastOnService = lastNumberOfServices(world);
    if (!evidenceOfFormed && lastOnService <= notes.lastNumber) return undefined;
    const why = evidenceOfFormed
      ? `the stored state says that the cluster is not bootstrapped, but ${evidenceOfFormed}`
      : `the stored state has ${notes.lastNumber} as the last member number, but Service ${world.cluster.name} has ${lastOnService}`;
    // New ordinals are assigned only after the cluster has formed.
    const corrected = { ...notes, lastNumber: highestNumber(world), formed: true };
    return { message: why, steps: [recordState(world, corrected, why)], requeueAfterMs: 100 };
  },
});

/** Objects that are created or opened only after the cluster is recorded as formed. */
function objectsOfFormed(world: World): string | undefined {
  const [budget] = world.budgets;
  return openService(world) ?? (budget && `PDB ${budget.name} exists`);
}

function openService({ rules, cluster, template, services }: World): string | undefined {
  const client = clientServiceName(cluster.name);
  const open = serviceShape(clientService(rules, cluster, template, true));
  const isOpen = services.some(({ name, shape }) => name === client && shape === open);
  return isOpen ? `Service ${client} selects its members` : undefined;
}

/**
 * Records the voters while the members can report them. `votersOf` returns their sorted names, and `forWhen` states
 * the purpose.
 */
export const votersRecordedBy = <Where extends World>(
  votersOf: (world: Where) => string[] | undefined,
  forWhen = 'quorum is lost',
): Situation<Where> => ({
  reason: 'VotersNoted',
  decide(world) {
    const { notes } = world;
    const voters = votersOf(world);
    if (!notes || !voters || notes.voters?.join() === voters.join()) return undefined;
    const why = `recording the voters ${voters.join(', ')}, in case ${forWhen}`;
    return { message: why, steps: [recordState(world, { ...notes, voters }, why)], requeueAfterMs: 100 };
  },
});
