import {
  type Blocked,
  beforeBootstrap,
  certificateMissing,
  certificateSteps,
  counted,
  createMember,
  createPvc,
  deletePod,
  ensureLabels,
  ensureServices,
  guard,
  hasBootstrapped,
  hasExited,
  highestNumber,
  imageCorrected,
  isFinished,
  isKept,
  memberName,
  onlyIf,
  opening,
  pendingUpdateOf,
  podOf,
  pvcOf,
  recordState,
  repair,
  runByAnother,
  seedNumbers,
  specCorrected,
  stateOutdated,
  versionCorrected,
} from '../../../sdk/internal/plan.ts';
import { isDataGone } from '../facts.ts';
import type { State } from '../state.ts';
import type { Situation, World } from '../world.ts';
import { password, passwordFirst } from './password.ts';

/**
 * Starts a new etcd cluster. Its initial members are the seeds.
 *
 * 1. `notBootstrapped` stores the number of seeds, and then creates them.
 * 2. `seeding` recreates the seeds that fail, and waits for their quorum.
 * 3. `seeding` stores `formed`, and opens the client Service.
 *
 * Invariant: once `formed` is stored, no member starts as a seed. Empty seeds would form a second cluster without the data.
 */

/** How long to wait for all seeds before a quorum of them completes the bootstrap. */
const seedingTimeoutMs = 20_000;

/** Evidence that the stored state is outdated: a membership other than the seeds proves that the bootstrap has completed. */
const otherMembers = ({ membership }: World, notes: State): string | undefined => {
  const numbers = membership?.members.map(({ number }) => number ?? 0).sort((a, b) => a - b);
  const isOther = numbers && numbers.join() !== seedNumbers(notes).join();
  return isOther ? `its members are not the ${notes.seeds} that it was seeded with` : undefined;
};

/** Step 1. */
const notBootstrapped: Situation = {
  reason: 'NotBootstrapped',
  decide(world) {
    if (hasBootstrapped(world.notes)) return undefined;
    // A backup is restored into one member and the others join, so the source cluster's size does not matter.
    const size = world.resource.origin ? 1 : world.spec.size;
    const { version, tls } = world.template;
    // With TLS, the seeds have https peer URLs from the start, and need no migration.
    const peerTls = tls?.members && { tls: tls.members.files, onlyTls: true as const };
    const lastNumber = highestNumber(world) + size;
    const notes: State = {
      ...beforeBootstrap(world.notes),
      seeds: size,
      lastNumber,
      formed: false,
      version,
      ...peerTls,
    };
    const seeds = seedNumbers(notes);
    return {
      message: `bootstrapping a new cluster of ${counted(size, 'member')}`,
      steps: [
        recordState(
          world,
          notes,
          `recording a new cluster of ${size} before creating members, so that it is never bootstrapped twice`,
        ),
        ...ensureServices({ ...world, notes }, false),
        ...seeds.flatMap((number, index) =>
          createMember({ ...world, notes }, number, { as: 'seed', seeds }, `seed ${index + 1} of ${size}`),
        ),
      ],
      requeueAfterMs: 250,
    };
  },
};

/**
 * Steps 2 and 3. No write is acknowledged yet, because the client Service selects no pods until the bootstrap completes. So a
 * missing seed is recreated, unless etcd says that it has already started and its data is gone.
 */
const seeding: Situation = {
  reason: 'Seeding',
  decide(world) {
    const { notes, membership } = world;
    if (!notes || notes.formed) return undefined;
    const seeds = seedNumbers(notes);
    const listed = (number: number) => membership?.members.find((member) => member.number === number);
    const missing = seeds.filter((number) => !podOf(world, number));
    // These seeds may have voted, so they must not return empty. They are replaced after the bootstrap, see members.ts.
    const lostAfterStart = missing.filter(
      (number) => listed(number)?.started && !isKept(pvcOf(world, number)),
    );
    // If no seed responds, an earlier spec may be the cause. Members that do not run have committed nothing, so their pods are
    // recreated.
    const areAllSilent = Object.values(world.facts.members).every(({ status }) => !status.ok);
    const outdated = world.pods.filter(
      (pod) =>
        areAllSilent &&
        hasExited(pod) &&
        !pod.deleting &&
        pendingUpdateOf(world, pod, pod.version)?.by === 'pod',
    );
    const steps = [
      ...ensureServices(world, false),
      ...outdated.map((pod) =>
        deletePod(pod, `pod ${pod.name}: it is not running, and the spec has changed`),
      ),
      ...world.pods
        .filter((pod) => isFinished(pod) && !pod.deleting)
        .map((pod) => deletePod(pod, `pod ${pod.name}: it terminated during the bootstrap`)),
      // A pod whose PVC was deleted before scheduling waits for a PVC of that name.
      ...seeds
        .filter((number) => podOf(world, number)?.claimName && !pvcOf(world, number))
        .flatMap((number) => createPvc(world, number)),
      ...missing
        .filter((number) => !lostAfterStart.includes(number) && !pvcOf(world, number)?.deleting)
        .flatMap((number) =>
          createMember(world, number, { as: 'seed', seeds }, `one of ${seeds.length} seeds is missing`),
        ),
    ];
    const isWithinTimeout = world.nowMs - world.resource.createdAtMs < seedingTimeoutMs;
    const complete =
      membership !== undefined &&
      seeds.every((number) => listed(number)?.healthy || lostAfterStart.includes(number));
    if (membership && steps.length === 0 && (complete || !isWithinTimeout)) {
      return {
        message: `${membership.healthy.length} of ${seeds.length} seeds have formed the cluster`,
        steps: [
          recordState(
            world,
            { ...notes, formed: true },
            'the cluster is bootstrapped: its seeds have quorum, so any new member must join it',
          ),
          ...ensureServices(world, true),
        ],
        requeueAfterMs: 100,
      };
    }
    const up = membership?.healthy.length ?? 0;
    const waiting = seeds
      .map((number) => memberName(world.cluster.name, number))
      .filter((name) => {
        const answer = world.facts.members[name];
        return !answer?.quorum.ok;
      });
    const trouble = world.pods.flatMap((pod) => (pod.trouble ? [`${pod.name}: ${pod.trouble}`] : []));
    return {
      message: `${up} of ${seeds.length} seeds reach quorum; waiting for ${waiting.join(', ')}${trouble.length > 0 ? ` (${trouble.join('; ')})` : ''}`,
      about: waiting,
      steps: [...certificateSteps(world), ...steps, ...ensureLabels(world)],
      requeueAfterMs: isWithinTimeout ? 200 : 2000,
      ...(!membership && world.pods.some((pod) => isDataGone(pod)) && { blocked: seedLostRule(trouble) }),
    };
  },
};

/** Some seeds had already committed data, and too few still have it. */
const seedLostRule = (trouble: string[]): Blocked => ({
  rule: 'a seed that has joined its cluster never restarts without its data',
  evidence: trouble.join('; '),
  action: 'delete and recreate the resource: the cluster has not served clients yet',
});

/** Many times what a snapshot of 8 GiB takes, the largest size that etcd recommends. */
const restoreTimeoutMs = 60 * 60_000;

/** Retries a snapshot restore that hangs. Other engines use end-if-stalled.sh in the container, but etcd's image may have no shell. */
const restoreStalled: Situation = {
  reason: 'RestoreStalled',
  decide({ pods, nowMs }) {
    const pod = pods.find(
      ({ deleting, restoringSinceMs = nowMs }) => !deleting && nowMs - restoringSinceMs >= restoreTimeoutMs,
    );
    if (!pod) return undefined;
    const why = `pod ${pod.name}: snapshot restore has not finished in an hour, so it is retried`;
    return { message: why, steps: [deletePod(pod, why)], requeueAfterMs: 300 };
  },
};

/** Makes the situation a guard that applies only until the cluster has formed. */
const beforeClients = (situation: Situation): Situation =>
  guard(onlyIf(({ notes }) => !notes?.formed, situation));

/** The start of the runbook in ../runbook.ts. The first situation that applies decides. */
export const bootstrap: Situation[] = [
  ...opening({ instead: { notesOutdated: stateOutdated(otherMembers) }, after: { badName: runByAnother } }),
  guard(certificateMissing),
  guard(passwordFirst),
  guard(notBootstrapped),
  repair(versionCorrected),
  repair(imageCorrected),
  repair(specCorrected),
  // Authentication is enabled before `seeding` opens the client Service.
  ...password.map(beforeClients),
  beforeClients(restoreStalled),
  guard(seeding),
];
