import { isDeepStrictEqual } from 'node:util';
import { type Blocked, labelsOf, type Step } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import type { BackupPodFact } from '../backup/facts.ts';
import { inheritedIn } from '../backup/inherited.ts';
import type { FillJob, FillProgress } from '../backup/job.ts';
import type { Origin } from '../backup/origin.ts';
import { deletePod, jobPod, loaderKey, sourceOf, tryAgain, unstick } from '../backup/pod.ts';
import { sizeText } from '../backup/size.ts';
import { servesIn } from '../health/serving.ts';
import { hasEnded, troubleOf } from '../lifecycle/auxiliary.ts';
import { admitting, fallenBack, type Rollout, refusing } from '../lifecycle/target.ts';
import { memberHost } from '../names.ts';
import { ownerReference } from '../objects/owned.ts';
import { recordState } from '../objects/record-state.ts';
import { record } from '../rollout/trial.ts';
import { isOpen } from '../state/stored.ts';
import { certificateFiles } from '../state/tls.ts';
import type { CreatePod } from '../steps/actions/rollout.ts';
import { sharedStep } from '../steps/builder.ts';
import { clientFiles } from '../tls/files.ts';
import type { Situation, World } from '../world.ts';

/**
 * Logical restore, for engines whose rules have `isLoaded`: the members start empty, and a loader pod writes the backup as a client.
 * Pure.
 *
 * 1. Wait until all initial members serve.
 * 2. Create the loader, once no earlier one is left.
 * 3. Recreate a loader that never starts. Retry one that fails, up to `maxLoads` times unless the cause is an outage.
 * 4. When the loader has verified the data, let the runbook go on.
 *
 * Invariant: clients cannot connect before step 4. Until then the cluster has not formed, and its client Service has no endpoints. A
 * cluster whose members join one at a time must form first, and records `notes.loading` to keep clients out instead.
 */

/** A load counts only for these volumes: before the cluster has formed, a member that loses its volume restarts empty. */
const loaderName = ({ cluster, claims, pods, template }: World): string =>
  `${cluster.name}-load-${digest((template.isThrowAway ? pods : claims).map(({ uid }) => uid)).slice(0, 8)}`;

/** `receiversOf`: the ordinals of the members that clients connect to. */
export const loadingInto = <Where extends World>(
  receiversOf: (world: Where) => number[],
): Situation<Where> => ({
  reason: 'Loading',
  decide(world) {
    const { resource, notes, facts, pods, nowMs } = world;
    const { origin } = resource;
    if (!origin || origin === 'damaged' || !notes || isOpen(notes)) return undefined;
    if (pods.filter((pod) => servesIn(world, pod)).length < notes.seeds) return undefined;
    const { loaders } = facts;
    const waits = { requeueAfterMs: 1000 };
    if (!loaders?.ok) return { message: 'the restore pod cannot be read', ...waits };
    const pod = loaders.value.find(({ name }) => name === loaderName(world));
    if (pod?.isVerified) {
      const { loading, ...loaded } = notes;
      const why = `pod ${pod.name} has loaded the backup`;
      // Without `loading` this situation stops applying, and a later one records the cluster as formed.
      return loading && { message: why, steps: [recordState(world, loaded, why)], requeueAfterMs: 100 };
    }
    const message = `pod ${loaderName(world)}: loading the backup in ${origin.folder}`;
    // An earlier loader must be gone first (`loaderLeft`). Two loaders would mistake each other's messages for their own.
    if (!pod)
      return {
        message,
        steps: loaders.value.length > 0 ? [] : [createLoader(world, origin, receiversOf(world), message)],
        ...waits,
      };
    const recreating = unstick(pod, nowMs);
    if (recreating.length > 0)
      return {
        message: `${message}: ${troubleOf(pod)}`,
        steps: [...editRefused(world, pod), ...recreating],
        ...waits,
      };
    if (!hasEnded(pod)) {
      const more = pod.trouble ?? (pod.progress && howFar(pod.progress));
      return { message: more ? `${message}: ${more}` : message, about: [pod.name], ...waits };
    }
    const evidence = failureOf(pod);
    // restore-failed.ts reports the cluster as blocked.
    if (failedLoad(world)) return { message: evidence, requeueAfterMs: 10_000 };
    const retry = tryAgain(pod, 'retrying the restore', nowMs);
    const counted = { ...notes, failedLoads: (notes.failedLoads ?? 0) + 1 };
    const count = retry.length > 0 && !isOutage(pod) ? [recordState(world, counted, evidence)] : [];
    return { message: evidence, steps: [...retry, ...count], ...waits };
  },
});

/** Retries are limited, because a database's error does not always say that it is permanent. */
const maxLoads = 5;

/** Something was unreachable. The backup and the database are not at fault, so the load is retried without limit. */
const isOutage = ({ failed }: BackupPodFact): boolean => failed?.code.endsWith('_UNREACHABLE') === true;

const failureOf = ({ name, failed }: BackupPodFact): string =>
  `pod ${name}: ${failed?.message ?? 'exited without a termination message'}`;

/** Set if the load is not tried again. See restore-failed.ts. */
export function failedLoad(world: World): Pick<Blocked, 'evidence' | 'action'> | undefined {
  const { facts, notes } = world;
  const pod = (facts.loaders?.ok ? facts.loaders.value : []).find(({ name }) => name === loaderName(world));
  if (pod?.phase !== 'Failed' || pod.deleting) return undefined;
  const isLast = !isOutage(pod) && (notes?.failedLoads ?? 0) + 1 >= maxLoads;
  const action = `fix that, then kubectl delete pod ${pod.name}; or restore another backup`;
  return pod.failed?.retryable === false || isLast ? { evidence: failureOf(pod), action } : undefined;
}

function howFar({ stage, percent, sizeBytes }: FillProgress): string {
  const size = sizeText(sizeBytes);
  if (stage === 'finishing') return `all ${size} sent; waiting for the members to apply it`;
  return `${percent}% of ${size} ${stage === 'checking' ? 'verified' : 'sent'}`;
}

/**
 * A loader for earlier members must not write to the current ones. The current loader stays as evidence until the
 * cluster has formed.
 */
export const loaderLeft: Situation = {
  reason: 'LoaderLeft',
  decide(world) {
    const { facts, notes } = world;
    const left = (facts.loaders?.ok ? facts.loaders.value : []).filter(
      ({ name, deleting }) => !deleting && (isOpen(notes) || name !== loaderName(world)),
    );
    const why = 'this restore pod is no longer needed';
    if (left.length === 0) return undefined;
    return {
      message: `pod ${left[0]?.name}: ${why}`,
      steps: left.map((pod) => deletePod(pod, why)),
      requeueAfterMs: 200,
    };
  },
};

/**
 * The unproven edit of the pod spec, if it changes what the loader inherits. It may be what the loader needs, so it is tried on the
 * loader as on a member (rollout/trial.ts).
 */
const inheritedEdit = (world: World): Rollout | undefined =>
  isDeepStrictEqual(inheritedIn(world), inheritedIn(fallenBack(world))) ? undefined : world.rollout;

/** Refuses that edit if the loader has it and does not start, so that the next loader is built without it. */
function editRefused(world: World, pod: BackupPodFact): Step[] {
  const { name } = pod;
  const rollout = inheritedEdit(world);
  const refusal = `${name} does not work with it: ${troubleOf(pod)}`;
  return rollout?.trial.members.includes(name) ? [record(refusing(rollout, { refusal }), refusal)] : [];
}

function createLoader(world: World, origin: Origin, receivers: number[], why: string): Step {
  const { rules, cluster, template, pods } = world;
  const tls = clientFiles(pods, template.tls?.clients?.own);
  const job: FillJob = {
    ...sourceOf(origin),
    engine: rules.name,
    hosts: receivers.map((number) => memberHost(cluster, number)),
    // Parsing fixes the order of the keys, on which the job's text must not depend.
    ...(tls && { tls: certificateFiles.parse(tls) }),
  };
  const name = loaderName(world);
  const rollout = inheritedEdit(world);
  // The loader is admitted to the edit first, and created in the next reconcile.
  if (rollout && !rollout.trial.members.includes(name))
    return record(admitting(rollout, name), `pod ${name}: it gets the new spec.pod`);
  const object = jobPod({
    image: origin.image,
    command: 'fill',
    job,
    place: origin,
    clusterName: cluster.name,
    inherited: inheritedIn(world),
    metadata: {
      name,
      namespace: cluster.namespace,
      labels: labelsOf(loaderKey(cluster)),
      ownerReferences: [ownerReference(rules, cluster)],
    },
  });
  const args: CreatePod = {
    type: 'pod',
    object,
    // The step's action replaces the empty text with the API server's error.
    ...(rollout && { ifRefused: refusing(rollout, { refusal: '' }) }),
  };
  return sharedStep('createPod', { subject: name, why, args });
}
