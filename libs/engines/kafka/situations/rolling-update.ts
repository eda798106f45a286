import {
  type Blocked,
  counted,
  durationMs,
  highestNumber,
  minorOf,
  type PvcFact,
  recordState,
  rollingUpdate,
  type Situation,
} from '../../../sdk/internal/plan.ts';
import { minIsrOf, settingsOf } from '../config.ts';
import { lacksMetadataVersion, metadataVersion } from '../facts.ts';
import { kafkaStep } from '../steps/builder.ts';
import type { RaiseFeatures, SetLeastInSync } from '../steps/index.ts';
import { numberIn, numbersIn, type World } from '../topology.ts';
import { whyWrongSubject } from './users.ts';

/**
 * Rolling updates for version and spec changes, and the upgrade of Kafka's feature levels, such as metadata.version.
 *
 * 1. `rolling` restarts one member at a time. The gate (libs/members/gate/gate.ts) delays a restart while a partition or the
 *    controller quorum needs that member.
 * 2. `featuresRaised` stores in `notes.held` since when all members run the new version. ../runbook.ts lists it after `rolling`
 *    for that. A downgrade is still possible.
 * 3. After `spec.featuresAfter`, `featuresRaised` upgrades the features, which is irreversible.
 * 4. `featuresNoted` stores the release in `notes.features`. `versionRefused` reports a request for an older one.
 *
 * `overview.held` lists the features that are below the highest level that the members support.
 */

/** Step 1. The active controller goes last. No member restarts with a certificate that its peers would reject. */
export const rolling: Situation<World> = {
  reason: 'Rolling',
  decide(world) {
    const { overview } = world;
    if (!overview) return undefined;
    // The shared rolling update refuses to recreate a pod whose PVC is being deleted. But deleting a PVC requests a new disk. So
    // the deletion is hidden from it, unless that broker is the only in-sync replica of a partition (`sole`).
    const isSpare = (claim: PvcFact) => !overview.partitions.sole?.[numberIn(world, claim)];
    const claims = world.claims.map((claim) => (isSpare(claim) ? { ...claim, deleting: false } : claim));
    const decided = rollingUpdate.decide({ ...world, claims });
    const restartsMember = decided?.steps?.some(({ disruptive }) => disruptive);
    return restartsMember ? (whyWrongSubject(world) ?? decided) : decided;
  },
};

/** The time left until the feature upgrade. */
const featuresInMs = ({ notes, spec, nowMs }: World): number =>
  (notes?.held?.sinceMs ?? nowMs) + (durationMs(String(spec.featuresAfter)) ?? 0) - nowMs;

const haveNewFeatures = ({ overview }: World): boolean => Object.keys(overview?.held ?? {}).length > 0;

const featuresLater = ({ template, spec }: World): string =>
  `the features of ${template.version} will be enabled after ${spec.featuresAfter}`;

/** Step 4. Stores the downgrade limit, and resets the trial period for the next upgrade. */
export const featuresNoted: Situation<World> = {
  reason: 'FeaturesNoted',
  decide(world) {
    const { overview, notes, template } = world;
    const features = minorOf(template.version);
    if (!overview || !notes || haveNewFeatures(world) || (notes.features === features && !notes.held))
      return undefined;
    const { held: _, ...others } = notes;
    const why = `the features of ${features} are enabled, so a downgrade is not possible`;
    return { message: why, steps: [recordState(world, { ...others, features }, why)], requeueAfterMs: 100 };
  },
};

/** `askedVersion` is the spec's. ../runbook.ts puts another into `wantedVersion` only if the spec's cannot read the data. */
export const versionRefused: Situation<World> = {
  reason: 'VersionRefused',
  decide({ askedVersion, wantedVersion, notes, template }) {
    if (askedVersion === wantedVersion) return undefined;
    const evidence = `the features of ${notes?.features} are enabled, and ${askedVersion} does not support them`;
    const blocked: Blocked = {
      rule: 'a member is never started on data that it cannot read',
      evidence,
      action: `set spec.version to ${template.version} or later`,
    };
    return { message: evidence, blocked, requeueAfterMs: 10_000 };
  },
};

/**
 * Keeps the dynamic cluster-wide min.insync.replicas (`leastInSync`) as the spec has it. Once that value exists, it overrides the
 * members' static config.
 */
export const minInSyncSet: Situation<World> = {
  reason: 'LeastInSyncSet',
  decide({ overview, spec }) {
    const copies = minIsrOf(settingsOf(spec), spec.members);
    if (!overview || overview.leastInSync === null || overview.leastInSync === copies) return undefined;
    // The value is not raised while replicas of an internal topic are catching up, because consumers could not commit their
    // offsets.
    const areInternalTopicsCatchingUp = overview.internal?.topics.some(
      ({ fewestInSync, fewestCopies }) => fewestInSync < Math.min(copies, fewestCopies),
    );
    if (areInternalTopicsCatchingUp && copies > overview.leastInSync) return undefined;
    const why = `changing min.insync.replicas from ${overview.leastInSync} to ${copies}`;
    const args: SetLeastInSync = { ...overview.place, copies };
    return { message: why, steps: [kafkaStep('setLeastInSync', { why, args })], requeueAfterMs: 200 };
  },
};

/** Steps 2 and 3. A feature upgrade is irreversible, so a new version first runs without it for a trial period. */
export const featuresRaised: Situation<World> = {
  reason: 'FeaturesRaised',
  decide(world) {
    const { overview, notes, spec, nowMs, template } = world;
    if (!overview || !notes || !haveNewFeatures(world)) return undefined;
    const { version } = template;
    if (notes.held?.version !== version) {
      const why = `all members run ${version}: ${featuresLater(world)}`;
      const steps = [recordState(world, { ...notes, held: { version, sinceMs: nowMs } }, why)];
      return { message: why, steps, requeueAfterMs: 100 };
    }
    if (featuresInMs(world) > 0) return undefined;
    const names = Object.entries(overview.held)
      .map(([name, [used, known]]) => `${name} ${used} to ${known}`)
      .sort();
    const why = `all members have run ${version} for ${spec.featuresAfter}; upgrading features: ${names.join(', ')}`;
    const present = numbersIn(world);
    // The IDs of former members. The step has Kafka forget them before it upgrades the features.
    const gone = Array.from({ length: highestNumber(world) }, (_, index) => index + 1).filter(
      (number) => !present.includes(number),
    );
    const args: RaiseFeatures = { ...overview.place, gone };
    return { message: why, steps: [kafkaStep('raiseFeatures', { why, args })], requeueAfterMs: 500 };
  },
};

/**
 * Sets metadata.version if the bootstrap has lost it (KAFKA-20839), because newer versions cannot start without it. The cluster
 * cannot have run an older version, so no trial period is needed.
 */
export const metadataVersionMissing: Situation<World> = {
  reason: 'MetadataVersionMissing',
  decide({ overview }) {
    if (!overview || !lacksMetadataVersion(overview)) return undefined;
    const why = `setting the missing ${metadataVersion}: newer Kafka versions cannot read the metadata log without it`;
    const args: RaiseFeatures = { ...overview.place, gone: [] };
    return { message: why, steps: [kafkaStep('raiseFeatures', { why, args })], requeueAfterMs: 500 };
  },
};

/**
 * Reports partitions that need their whole ISR. Brokers become ready before their replicas have caught up, so `waiting` does not
 * cover this.
 */
export const copiesBehind: Situation<World> = {
  reason: 'CopiesBehind',
  decide({ overview }) {
    const needed = Object.keys(overview?.partitions.needed ?? {}).length;
    if (needed === 0) return undefined;
    const message = `some partitions are under-replicated: losing any of ${needed} brokers would block writes to them`;
    return { message, requeueAfterMs: 2000 };
  },
};

export const healthy: Situation<World> = {
  reason: 'Healthy',
  decide(world) {
    const message = `${counted(world.pods.length, 'member is', 'members are')} ready`;
    if (!haveNewFeatures(world)) return { message };
    return { message: `${message}; ${featuresLater(world)}`, requeueAfterMs: featuresInMs(world) };
  },
};
