import type { Step } from '../../reconciler/contract.ts';
import { type ClaimFact, isFinished, isKept, type PodFact } from '../facts/facts.ts';
import { memberNumber } from '../names.ts';
import { claimMadeFor, claimSizeOf, podMadeFor } from '../objects/made-with.ts';
import { templateOf } from '../objects/member-template.ts';
import { isSameAmount } from '../spec/quantity.ts';
import { lowestVersion } from '../spec/versions.ts';
import { createClaim, deletePod, deleteUnused, recordNotes, setImage } from '../steps/plan.ts';
import { claimOfPod, type Situation, type World } from '../world.ts';

/**
 * Pods that could not begin, and a spec that was corrected since they were made. What has never run has no data and
 * was no part of anything, so nothing is lost where it is changed or made again. Nor is it where a member waits for an
 * image that cannot be pulled, and is given another one.
 */

/**
 * The version is recorded when the first members are made, and stays correctable as long as none of them has run. Where one
 * began with the version of before just when another was recorded, it is that of before: they are all of one version.
 */
export const versionCorrected: Situation = {
  reason: 'VersionCorrected',
  decide(world) {
    const { notes, pods, wantedVersion } = world;
    if (!notes || notes.formed || pods.length === 0) return undefined;
    const ran = pods.filter((pod) => pod.hasRun).map((pod) => pod.version);
    if (ran.includes(notes.version)) return undefined;
    const began = lowestVersion(ran);
    const version = began ?? wantedVersion;
    if (notes.version === version) return undefined;
    const reason = began === undefined ? 'no member has run yet' : 'a member has run with it already';
    const why = `version ${version} instead of ${notes.version}: ${reason}`;
    return {
      message: why,
      steps: [recordNotes(world, { ...notes, version }, why)],
      requeueAfterMs: 100,
    };
  },
};

/** An image that cannot be pulled, or not yet, and another one is asked for. */
export const imageCorrected: Situation = {
  reason: 'ImageCorrected',
  decide(world) {
    const { template, notes, wantedVersion } = world;
    // One that has run was changed in an upgrade, and keeps the version that it is to run.
    const versionOf = (pod: PodFact) => (pod.hasRun && pod.version) || template.version;
    // So does one that is to begin with it.
    const isUpgraded = (pod: PodFact) => notes?.formed && pod.image === template.imageOf(wantedVersion);
    const pods = world.pods.filter(
      (pod) =>
        hasNoImage(pod) &&
        !pod.deleting &&
        !isFinished(pod) &&
        !isUpgraded(pod) &&
        pod.image !== template.imageOf(versionOf(pod)),
    );
    if (pods.length === 0) return undefined;
    const why = 'no container has run with the one before';
    return {
      message: `${namesOf(pods)}: given another image, because ${why}`,
      steps: pods.map((pod) => setImage(world, pod, versionOf(pod), why)),
      requeueAfterMs: 500,
    };
  },
};

/** Nodes, resources or claims were asked for that nobody could give, and others are asked for now. */
export const specCorrected: Situation = {
  reason: 'SpecCorrected',
  decide(world) {
    const claims = world.claims.filter((claim) => isOutdatedClaim(world, claim));
    const pods = world.pods.filter(
      (pod) =>
        isUnscheduled(pod) && (isOutdated(world, pod) || claims.some(({ name }) => name === pod.claimName)),
    );
    const steps: Step[] = [
      ...pods.map((pod) =>
        deleteUnused('pod', pod, 'no node took it, so it is made again as the spec says now'),
      ),
      ...claims.map((claim) =>
        deleteUnused('claim', claim, 'no volume was found for it, so it is made again as the spec says now'),
      ),
    ];
    if (steps.length === 0) return undefined;
    return {
      message: `${namesOf([...pods, ...claims])}: waited in vain, and made again as the spec says now`,
      steps,
      requeueAfterMs: 300,
    };
  },
};

/** Claims that were deleted before their pods could be put anywhere. Each waits for one of that name. */
export const claimMissing: Situation = {
  reason: 'ClaimMissing',
  decide(world) {
    const { pods, claims, cluster } = world;
    const waiting = pods.filter(
      (pod) => isUnscheduled(pod) && pod.claimName && !claims.some(({ name }) => name === pod.claimName),
    );
    const steps = waiting.flatMap(({ name }) => createClaim(world, memberNumber(cluster.name, name) ?? 0));
    if (steps.length === 0) return undefined;
    return { message: `${namesOf(waiting)}: the claim that it waits for is missing`, steps };
  },
};

/**
 * The same where a member must not come back under its name without its data, since others rely on what it had, or voted for. Its pod
 * goes, too, and another member takes its place.
 */
export const diskGone: Situation = {
  reason: 'DiskGone',
  decide(world) {
    const pods = world.pods.filter(
      (pod) => isUnscheduled(pod) && pod.claimName && !isKept(claimOfPod(world, pod)),
    );
    if (!world.notes?.formed || pods.length === 0) return undefined;
    const why = 'its claim is gone, so another member takes its place';
    return {
      message: `${namesOf(pods)}: ${why}`,
      steps: pods.map((pod) => deleteUnused('pod', pod, why)),
      requeueAfterMs: 500,
    };
  },
};

const hasNoImage = ({ hasRun, hindrance }: PodFact): boolean => !hasRun || hindrance?.reason === 'ImagePull';

const isUnscheduled = (pod: PodFact): boolean => pod.nodeName === null && !pod.deleting && !isFinished(pod);

const isOutdated = (world: World, pod: PodFact): boolean =>
  pod.madeFor !== null && pod.madeFor !== podMadeFor(templateOf(world, pod));

function isOutdatedClaim(world: World, claim: ClaimFact): boolean {
  const template = templateOf(world, claim);
  const { name, phase, deleting, madeFor, size } = claim;
  // Kubernetes rewrites a quantity: 1.5Gi comes back as 1536Mi.
  const isOfSize = isSameAmount(size ?? '', claimSizeOf(template) ?? '');
  const isAsAsked = madeFor === null || (madeFor === claimMadeFor(template) && isOfSize);
  if (phase !== 'Pending' || deleting || isAsAsked) return false;
  return world.pods.every((pod) => pod.claimName !== name || isUnscheduled(pod));
}

const namesOf = (facts: { name: string }[]): string => [...new Set(facts.map(({ name }) => name))].join(', ');

/** A pod whose containers have ended for good, as one that the kubelet evicted, makes room for its successor. */
export const podFinished: Situation = {
  reason: 'PodFinished',
  decide({ pods }) {
    const pod = pods.find((candidate) => isFinished(candidate) && !candidate.deleting);
    if (!pod) return undefined;
    const why = `pod ${pod.name}: it has ended for good (${pod.phase}${pod.trouble ? `, ${pod.trouble}` : ''}), so it is deleted and made again`;
    return { message: why, steps: [deletePod(pod, why)], requeueAfterMs: 300 };
  },
};
