import type { ClaimFact } from '../../../members/facts/facts.ts';
import { recordNotes, renewing, type Situation } from '../../../members/index.ts';
import { durationMs } from '../../../members/spec/duration.ts';
import { minorOf } from '../../../members/spec/versions.ts';
import { highestNumber } from '../../../members/world.ts';
import type { Blocked } from '../../../reconciler/blocked.ts';
import { leastInSync } from '../config.ts';
import { lacksMetadataVersion, metadataVersion, whyNeeded } from '../facts.ts';
import type { RaiseFeatures, SetLeastInSync, Spared } from '../steps/index.ts';
import { numberIn, numbersIn, type World } from '../topology.ts';
import { whyStrange } from './users.ts';

/** Members are brought to another version or to a changed spec, one after another; and much later to the features of that version. */

/** Each when all partitions can spare it; whoever leads the controllers, last. */
export const rolling: Situation<World> = {
  reason: 'Rolling',
  decide(world) {
    const { overview } = world;
    if (!overview) return undefined;
    // Whoever deletes a claim wants another disk. It goes with its pod, and others have what is on it.
    const isSpare = (claim: ClaimFact) => !overview.partitions.sole?.[numberIn(world, claim)];
    const claims = world.claims.map((claim) => (isSpare(claim) ? { ...claim, deleting: false } : claim));
    const decided = renewing.decide({ ...world, claims });
    const { steps = [] } = decided ?? {};
    const restart = steps.find(({ disruptive }) => disruptive);
    if (!decided || restart?.subject === undefined) return decided;
    const strange = whyStrange(world);
    if (strange) return strange;
    const number = numberIn(world, { name: restart.subject });
    const why = whyNeeded(overview, number);
    if (why !== undefined)
      return {
        message: `${restart.subject} is to restart, and cannot yet: ${why}`,
        about: [restart.subject],
        requeueAfterMs: 1000,
      };
    const evidence: Spared = { spared: { ...overview.place, number, forGood: false } };
    const withEvidence = { ...restart, args: { ...(restart.args as object), ...evidence } };
    return { ...decided, steps: steps.map((step) => (step === restart ? withEvidence : step)) };
  },
};

/** How long the features of the present version are still to wait, in milliseconds. */
const featuresInMs = ({ notes, spec, nowMs }: World): number =>
  (notes?.held?.sinceMs ?? nowMs) + (durationMs(String(spec.featuresAfter)) ?? 0) - nowMs;

const haveNewFeatures = ({ overview }: World): boolean => Object.keys(overview?.held ?? {}).length > 0;

const featuresLater = ({ template, spec }: World): string =>
  `the features of ${template.version} are used after ${spec.featuresAfter}`;

/** What an older version could not read any more; and the next one is tried for a while again. */
export const featuresNoted: Situation<World> = {
  reason: 'FeaturesNoted',
  decide(world) {
    const { overview, notes, template } = world;
    const features = minorOf(template.version);
    if (!overview || !notes || haveNewFeatures(world) || (notes.features === features && !notes.held))
      return undefined;
    const { held: _, ...others } = notes;
    const why = `the features of ${features} are in use, so no older version can take over`;
    return { message: why, steps: [recordNotes(world, { ...others, features }, why)], requeueAfterMs: 100 };
  },
};

export const versionRefused: Situation<World> = {
  reason: 'VersionRefused',
  decide({ askedVersion, wantedVersion, notes, template }) {
    if (askedVersion === wantedVersion) return undefined;
    const evidence = `the features of ${notes?.features} are in use, and ${askedVersion} does not know them`;
    const blocked: Blocked = {
      rule: 'a member never begins with data that it cannot read',
      evidence,
      action: `set spec.version to ${template.version} or a newer one`,
    };
    return { message: evidence, blocked, requeueAfterMs: 10_000 };
  },
};

/** The cluster itself keeps it, once it has begun with it. Members have it in their settings, too, and that counts no more. */
export const leastInSyncSet: Situation<World> = {
  reason: 'LeastInSyncSet',
  decide({ overview, spec }) {
    const copies = leastInSync(spec.config, spec.members);
    if (!overview || overview.leastInSync === null || overview.leastInSync === copies) return undefined;
    const why = `partitions take writes while ${copies} copies are in sync, instead of ${overview.leastInSync}`;
    const args: SetLeastInSync = { ...overview.place, copies };
    return { message: why, steps: [{ step: 'setLeastInSync', why, args }], requeueAfterMs: 200 };
  },
};

/** There is no way back from features that are used, so a new version is tried for a while without them. */
export const featuresRaised: Situation<World> = {
  reason: 'FeaturesRaised',
  decide(world) {
    const { overview, notes, spec, nowMs, template } = world;
    if (!overview || !notes || !haveNewFeatures(world)) return undefined;
    const { version } = template;
    if (notes.held?.version !== version) {
      const why = `all members run ${version}: ${featuresLater(world)}`;
      const steps = [recordNotes(world, { ...notes, held: { version, sinceMs: nowMs } }, why)];
      return { message: why, steps, requeueAfterMs: 100 };
    }
    if (featuresInMs(world) > 0) return undefined;
    const names = Object.entries(overview.held)
      .map(([name, [used, known]]) => `${name} ${used} to ${known}`)
      .sort();
    const why = `all members run ${version} for ${spec.featuresAfter}, so its features are used: ${names.join(', ')}`;
    const present = numbersIn(world);
    const gone = Array.from({ length: highestNumber(world) }, (_, index) => index + 1).filter(
      (number) => !present.includes(number),
    );
    const args: RaiseFeatures = { ...overview.place, gone };
    return { message: why, steps: [{ step: 'raiseFeatures', why, args }], requeueAfterMs: 500 };
  },
};

/** Without it, no member begins with a newer version. Nobody can have used an older one, so this waits for nothing. */
export const metadataVersionMissing: Situation<World> = {
  reason: 'MetadataVersionMissing',
  decide({ overview }) {
    if (!overview || !lacksMetadataVersion(overview)) return undefined;
    const why = `the controllers' log has no ${metadataVersion}, and a newer version of Kafka could not read it: it gets one`;
    const args: RaiseFeatures = { ...overview.place, gone: [] };
    return { message: why, steps: [{ step: 'raiseFeatures', why, args }], requeueAfterMs: 500 };
  },
};

/** Members are ready before they have all that they missed. */
export const copiesBehind: Situation<World> = {
  reason: 'CopiesBehind',
  decide({ overview }) {
    const needed = Object.keys(overview?.partitions.needed ?? {}).length;
    if (needed === 0) return undefined;
    const message = `some partitions have yet to get all messages: without each of ${needed} members, they would take none`;
    return { message, requeueAfterMs: 2000 };
  },
};

export const well: Situation<World> = {
  reason: 'Healthy',
  decide(world) {
    const message = `all well: ${world.pods.length} members are ready`;
    if (!haveNewFeatures(world)) return { message };
    return { message: `${message}; ${featuresLater(world)}`, requeueAfterMs: featuresInMs(world) };
  },
};
