import { isDeepStrictEqual } from 'node:util';
import { counted } from '../../reconciler/counted.ts';
import { originAnnotation } from '../backup/origin.ts';
import { isKept, type OwnedFact, type PvcFact } from '../facts/facts.ts';
import { kindName, nameProblem } from '../names.ts';
import { pvcSizeOf } from '../objects/made-with.ts';
import { recordState } from '../objects/record-state.ts';
import { amountOf } from '../spec/quantity.ts';
import { beforeBootstrap, hasBootstrapped, isOpen } from '../state/stored.ts';
import { deletions } from '../steps/deletions.ts';
import { keepPvc } from '../storage/keep-until.ts';
import { retentionOf, stateOn, takePvc } from '../storage/pvc-retention.ts';
import { byName, type Decided, highestNumber, type Situation, type World } from '../world.ts';
import { firstTier } from './deletion.ts';
import { ensureServices } from './ensure-objects.ts';
import { afterRestore, withRestoredUids } from './restored-namespace.ts';

/**
 * The checks that precede any action on a cluster, and the first step of a new one, for every database. Pure.
 *
 * Most of them keep Quorate from starting an empty cluster where data exists or existed. They rely on the runbook's order:
 * opening.ts puts most checks at its start, and a runbook must list them before `notBootstrapped`, which does not repeat them.
 */

export const paused: Situation = {
  reason: 'Paused',
  decide: ({ template }) =>
    template.paused
      ? { message: 'spec.paused is true: reconciliation is paused', requeueAfterMs: 30_000 }
      : undefined,
};

export const badName: Situation = {
  reason: 'InvalidName',
  decide({ cluster, template }) {
    // External Service names end in a member's ordinal.
    const outside = template.external ? ['external-999'] : [];
    const problem = nameProblem(cluster.name, [...(template.roles ?? []), ...outside]);
    if (problem === undefined) return undefined;
    return {
      message: problem,
      refusesSpec: true,
      blocked: {
        rule: "a cluster's name must be a DNS label, because its Services and hosts are named after it",
        evidence: problem,
        action: 'recreate the resource with a name that is a DNS label',
      },
    };
  },
};

/**
 * Refuses a PVC size below 1Mi, which is usually a wrong unit: `500m` is half a byte. A cluster that already has volumes goes on,
 * because some provisioners ignore the size.
 */
export function sizeRefused({ template, facts, notes }: World): Decided | undefined {
  const size = pvcSizeOf(template) ?? '';
  const hasPvcs = facts.claims.ok && facts.claims.value.length > 0;
  if (notes?.formed || hasPvcs || (amountOf(size) ?? Number.POSITIVE_INFINITY) >= 2 ** 20) return undefined;
  const evidence = `${template.paths.claim}: a size of "${size}" is less than 1Mi`;
  const action = `write it with a unit, e.g. ${/^[1-9]\d*m$/.test(size) ? `${size.slice(0, -1)}Mi` : '10Gi'}`;
  return {
    message: evidence,
    blocked: { rule: 'a volume must be large enough for a database', evidence, action },
  };
}

/** The original operator of this API already runs the cluster. Bootstrapping would create a second, empty one. */
export const runByAnother: Situation = {
  reason: 'RunByAnother',
  decide({ facts: { formerPods }, notes }) {
    if (!formerPods || hasBootstrapped(notes)) return undefined;
    if (!formerPods.ok) return { message: formerPods.error, requeueAfterMs: 1000 };
    const names = formerPods.value.join(', ');
    if (names === '') return undefined;
    return {
      message: `pods of another operator run this cluster: ${names}`,
      about: formerPods.value,
      blocked: {
        rule: 'a cluster of another operator is never bootstrapped again without its data',
        evidence: `${names}: created by another operator, and left unchanged`,
        action:
          'to migrate its data: back it up, delete the resource and these pods, apply the resource again, and restore the backup',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/**
 * Handles objects that have this cluster's labels, but do not belong to this resource:
 *
 * 1. Copies from a restore of the namespace are recreated, see restored-namespace.ts.
 * 2. Other objects without an owner block the cluster. They may hold data, and are not Quorate's to delete.
 * 3. Objects of an earlier resource with this name are deleted. The owner's uid differs, so that resource is certainly gone.
 */
export const predecessorLeft: Situation = {
  reason: 'PredecessorLeft',
  decide({ facts, resource, rules }) {
    const restored = afterRestore(facts);
    if (restored) return restored;
    const orphans = firstTier(facts, isOrphan);
    if (orphans) {
      const names = orphans.objects.map((object) => `${kindName(orphans.type)} ${object.name}`).join(', ');
      return {
        message: `objects without an owner have this cluster's labels: ${names}`,
        about: orphans.objects.map((object) => object.name),
        blocked: {
          rule: 'Quorate neither uses nor deletes objects that this resource does not own',
          evidence: `${names}: no owner reference to a resource of kind ${rules.resource.kind}`,
          action:
            'choose another name for this cluster. Or save any data that you need, then delete these objects or remove their labels',
        },
        requeueAfterMs: 10_000,
      };
    }
    const isLeft = ({ ownerUid }: OwnedFact) => ownerUid !== null && ownerUid !== resource.uid;
    // `dataFound` handles retained PVCs.
    const left = firstTier(facts, (object) => isLeft(object) && object.afterDelete === undefined);
    if (!left) return undefined;
    return {
      message: `waiting for the deletion of ${counted(left.objects.length, kindName(left.type))} of a deleted resource of this name`,
      steps: deletions(left, 'left by a deleted resource of this name'),
      requeueAfterMs: 1000,
    };
  },
};

/** The annotation that names the backup to restore was altered. Without it, the cluster would start empty. */
export const originDamaged: Situation = {
  reason: 'OriginDamaged',
  decide: ({ resource: { origin }, notes }) =>
    (origin === 'damaged' && !isOpen(notes)) || (!origin && notes?.loading)
      ? {
          message: `the annotation ${originAnnotation} cannot be read`,
          blocked: {
            rule: 'a cluster that is being restored never starts without its backup',
            evidence: `the annotation ${originAnnotation} was changed after the Restore wrote it`,
            action: 'delete the resource, and restore the backup again',
          },
        }
      : undefined,
};

/** An ownerless PVC with a retention time was set aside on purpose, and is deleted when that time expires. It is no orphan. */
const isOrphan = ({ ownerUid, keepUntilMs }: OwnedFact & Partial<PvcFact>): boolean =>
  ownerUid === null && keepUntilMs === undefined;

/**
 * Handles the retained PVCs of a deleted cluster with this name. They are deleted if their retention is over, and set aside if the
 * new cluster is restored from a backup. Otherwise they are adopted, with the state stored on them, and the members return with
 * their data, as after losing all pods.
 */
export const dataFound: Situation = {
  reason: 'DataFound',
  decide(world) {
    const { facts, cluster, notes, nowMs, resource } = world;
    const left = (facts.claims.ok ? facts.claims.value : [])
      .filter(({ ownerUid }) => ownerUid !== null && ownerUid !== cluster.uid)
      .sort(byName);
    if (left.length === 0) return undefined;
    const about = left.map(({ name }) => name);
    const names = about.join(', ');
    const waits = { about, requeueAfterMs: 1000 };
    // The retention is judged at the resource's creation, not at its first reconcile, which a pause or an outage can delay.
    if (retentionOf(cluster.name, left, resource.createdAtMs).isOver) {
      const steps = deletions({ type: 'claim', objects: left }, 'left by a deleted resource of this name');
      return { message: `deleting ${names}, left by a deleted resource of this name`, steps, ...waits };
    }
    if (left.some(({ deleting }) => deleting))
      return { message: `waiting for pending deletions among ${names}`, ...waits };
    if (resource.origin && !notes) {
      const { untilMs } = retentionOf(cluster.name, left, nowMs);
      const stays = 'its cluster was deleted, and the new one of this name is restored from a backup';
      return {
        message: `${names}: ${stays}`,
        steps: left.map((claim) => keepPvc(claim, untilMs, stays, true)),
        ...waits,
      };
    }
    const found = withRestoredUids(stateOn(cluster.name, left), left);
    const why = 'it has the data of the deleted cluster of this name';
    return {
      message: `reusing the PVCs of a deleted cluster of the same name: ${names}`,
      steps: [
        ...(found && !isDeepStrictEqual(found, notes) ? [recordState(world, found, why)] : []),
        ...left.map((claim) => takePvc(world, claim, found, why, new Date(nowMs).toISOString())),
      ],
      ...waits,
    };
  },
};

/**
 * Records the initial state, and creates the Services, before the first member. `seedsOf` gives the number of initial members, and
 * `stateOf` adds the engine's own state.
 */
export const notBootstrappedWith = <Where extends World>(
  seedsOf: (world: Where) => number,
  stateOf: (world: Where) => Partial<NonNullable<Where['notes']>> = () => ({}),
): Situation<Where> => ({
  reason: 'NotBegun',
  decide(world) {
    const { notes, rules, template, wantedVersion: version } = world;
    if (hasBootstrapped(notes)) return undefined;
    const seeds = seedsOf(world);
    // Unless ordinals are reused (`isGapless`), the first members get ones that no earlier member has had.
    const lastUsedNumber = rules.isGapless ? rules.firstNumber - 1 : highestNumber(world);
    const seedGroups = template.groups && { seedGroups: template.groups.wanted.slice(0, seeds) };
    const initialState = {
      ...stateOf(world),
      ...seedGroups,
      ...beforeBootstrap(notes),
      ...(template.isThrowAway && { isThrowAway: template.isThrowAway }),
      seeds,
      lastNumber: lastUsedNumber + seeds,
      formed: false,
      version,
    };
    const why = `bootstrapping a new cluster of ${counted(seeds, 'member')}; recorded first, so that it happens only once`;
    return {
      message: why,
      bootstraps: true,
      steps: [
        recordState(world, initialState, why),
        ...ensureServices({ ...world, notes: initialState }, false),
      ],
    };
  },
});

export const notBootstrapped: Situation = notBootstrappedWith(({ template }) => template.members);

/** No member with data remains. */
export const allLost: Situation = {
  reason: 'AllLost',
  decide({ notes, pods, claims, template }) {
    if (!notes?.formed || pods.length > 0 || claims.some(isKept)) return undefined;
    const evidence = `all pods${template.isThrowAway ? '' : ' and PVCs'} of its members are gone`;
    return {
      message: evidence,
      isDataLost: true,
      blocked: {
        rule: 'a cluster that had data is never bootstrapped again automatically',
        evidence,
        action: 'restore a backup; or delete and recreate the resource for an empty cluster',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/** @deprecated Use `notBootstrapped`. */
export const notBegun = notBootstrapped;
