import { isDeepStrictEqual } from 'node:util';
import { messageOf } from '../../errors/catalogue.ts';
import type { KubeObject } from '../../kube/object.ts';
import type { Blocked, Condition, Step } from '../../reconciler/contract.ts';
import { isFinished, type PodFact } from '../facts/facts.ts';
import { servesIn } from '../health/serving.ts';
import { lacksQuorum, works } from '../lifecycle/health.ts';
import { workingImages } from '../lifecycle/images.ts';
import { admitting, fallenBack, type Rollout, refusing, targetFor } from '../lifecycle/target.ts';
import { memberNumber } from '../names.ts';
import { mayRun } from '../precedence/in-force.ts';
import { podFor } from '../provision/member.ts';
import type { RolloutState } from '../state/rollout.ts';
import { isOpen } from '../state/stored.ts';
import { sharedStep } from '../steps/builder.ts';
import { createVolumes } from '../storage/extra-volumes/create.ts';
import { type Choice, type World, wantedNames } from '../world.ts';
import { memberVerdict } from './member.ts';
import { hasOtherPodSpec, podFieldsIn } from './rollout.ts';

/**
 * The trial of an edit of the pod spec, so that a bad edit does not take down the whole cluster. Pure.
 *
 * 1. Before a pod is deleted or resized for the edit, the API server checks the new pod in a dry run (`podSpecTried`). If it passes,
 *    the member is admitted to the edit, and the runbook updates it in the next reconcile.
 * 2. The rolling update waits until that member works (`pendingUpdateOf` in update.ts). Then the next member follows.
 * 3. If the dry run or the member fails, the edit is recorded as refused (`podSpecFailed`). Pods are then built from the last spec
 *    that worked (lifecycle/target.ts).
 * 4. Once all members work with the edit, it is recorded as the spec that works (`recordWorking`).
 *
 * The state is in the annotation `quorate.io/rollout`. arbiter/order.ts calls the `podSpec…` functions, and upkeep.ts step 4.
 */

const minuteMs = 60_000;

/** The refusal in a state that a step records only if it fails. The step's action replaces it with the API server's error. */
const filledInByAction = '';

const pathsOf = ({ trial }: Rollout): string =>
  Object.keys(trial.fields)
    .map((field) => `spec.${field}`)
    .join(', ');

/** The step that writes the annotation `quorate.io/rollout`. */
export const record = (state: RolloutState, why: string): Step =>
  sharedStep('recordRollout', { why, args: { state } });

/** Step 1. The PVCs of new extra volumes are created while the member still runs, so that their refusal stops nothing. */
function trialSteps(world: World, rollout: Rollout, name: string, isNext: boolean): Step[] {
  const ifRefused = refusing(rollout, { refusal: filledInByAction, retryAtMs: world.nowMs + minuteMs });
  return [
    ...createVolumes(world, memberNumber(world.cluster.name, name) ?? 0, ifRefused),
    dryRun(world, rollout, name, isNext),
  ];
}

/** `isNext`: the member gets the edit if the API server admits its pod. */
function dryRun(world: World, rollout: Rollout, name: string, isNext: boolean): Step {
  const state = admitting(rollout, isNext ? name : undefined);
  const why = `pod ${name}: a dry run with the new ${pathsOf(rollout)}`;
  const refused = (refusal: string) => refusing(rollout, { refusal, retryAtMs: world.nowMs + minuteMs });
  const { object, error } = tryBuildPod(world, name);
  if (object)
    return sharedStep('tryPod', {
      subject: name,
      why,
      args: { object, state, ifRefused: refused(filledInByAction) },
    });
  // If the pod cannot be built from the old spec either, the edit is not at fault: an engine written for 0.2.0 may need a `start` of
  // its own shape.
  if (world.rules.returningStart === undefined && !tryBuildPod(fallenBack(world), name).object)
    return record(state, `pod ${name}: it gets the new ${pathsOf(rollout)} without a dry run: ${error}`);
  const refusal = `pod ${name} cannot be built: ${error}`;
  return record(refused(refusal), refusal);
}

function tryBuildPod(world: World, name: string): { object?: KubeObject; error?: string } {
  const { cluster, rules } = world;
  try {
    return { object: podFor(world, memberNumber(cluster.name, name) ?? 0, rules.returningStart ?? []) };
  } catch (error) {
    return { error: messageOf(error) };
  }
}

/** Step 1. Takes the place of a runbook decision that deletes or resizes a pod for the edit, until that member is admitted. */
export function podSpecTried(world: World, [reason, decided]: Choice): Choice | undefined {
  const { rollout, pods } = world;
  const { steps = [], about = [] } = decided;
  if (!rollout || !mayRun(world, 'repair')) return undefined;
  const isUpdated = ({ name, ready, hasRun }: PodFact): boolean => {
    const stepsOfPod = steps.filter(({ subject }) => subject === name);
    const isRemoved =
      !wantedNames(world).includes(name) || (hasRun && stepsOfPod.some(({ step }) => step === 'deleteClaim'));
    // A repair may restart ready pods too, but not as a disruptive step.
    return (
      !isRemoved &&
      stepsOfPod.some(
        ({ step, disruptive }) => step === 'resizePod' || (step === 'deletePod' && (disruptive || !ready)),
      )
    );
  };
  // `targetFor` returns the world itself if the pod is to get the edit, and another if it falls back.
  const pod = pods
    .filter(({ name }) => rollout.outdated.includes(name) && !rollout.trial.members.includes(name))
    .find((each) => isUpdated(each) && !isFinished(each) && targetFor(world, each) === world);
  if (!pod) return undefined;
  const subjects = steps.flatMap(({ subject }) => subject ?? []);
  return [
    reason,
    {
      ...decided,
      about: [...about, ...subjects],
      steps: trialSteps(world, rollout, pod.name, true),
      requeueAfterMs: 100,
    },
  ];
}

/** Step 3: refuses the edit if a member has failed with it for long enough. That time is shorter if the cluster needs the member. */
export function podSpecFailed(world: World): Choice | undefined {
  const { rollout } = world;
  if (!rollout) return undefined;
  const { unproven, away, updated } = rollout;
  const isNeeded = () => away.some((name) => !updated.includes(name)) || lacksQuorum(world);
  for (const pod of unproven) {
    const { cause, failure } = memberVerdict(world, pod, isNeeded);
    if (cause !== 'failsTrial' || !failure) continue;
    const refusal = `${pod.name} does not work with it: ${failure.words}`;
    const message = `${pathsOf(rollout)} is rolled back: ${refusal}`;
    return [
      'PodSpecRefused',
      {
        message,
        about: [pod.name],
        steps: [record(refusing(rollout, { refusal }), message)],
        requeueAfterMs: 100,
      },
    ];
  }
  return undefined;
}

/** Reports step 2 on an idle cluster: the database of the updated member serves, but not all of its pod works yet. */
export function podSpecProving({ rollout }: World, [, idle]: Choice): Choice | undefined {
  const [pod] = rollout?.unproven ?? [];
  if (!rollout || !pod || rollout.trial.refusal !== undefined) return undefined;
  const words = pod.sidecarTrouble ?? pod.hindrance?.words;
  const message = `waiting for ${pod.name} to work with the new ${pathsOf(rollout)}${words ? `: ${words}` : ''}`;
  return ['PodSpecOnTrial', { ...idle, message, about: [pod.name] }];
}

function blockedBy({ rollout, rules, cluster }: World): Blocked | undefined {
  if (rollout?.trial.refusal === undefined) return undefined;
  const again = rollout.trial.retryAtMs
    ? 'The dry run is repeated every minute'
    : `To try it again: quorate restart ${rules.name}/${cluster.namespace}/${cluster.name}`;
  return {
    rule: 'members run with the last pod spec that worked',
    evidence: `${pathsOf(rollout)} is not in force: ${rollout.trial.refusal}`,
    action: `correct or revert ${pathsOf(rollout)}. ${again}`,
  };
}

/** Reports a refused edit on an idle cluster. If a dry run has refused it, that dry run is repeated when it is due. */
export function podSpecRefused(world: World, [, idle]: Choice): Choice | undefined {
  const { rollout, nowMs } = world;
  const blocked = blockedBy(world);
  if (!rollout || !blocked) return undefined;
  const { retryAtMs } = rollout.trial;
  const [name] = rollout.outdated;
  const isDue = retryAtMs !== undefined && name !== undefined && retryAtMs <= nowMs;
  const steps = [
    ...(idle.steps ?? []),
    ...(isDue
      ? trialSteps(world, rollout, name, false).map((step) => ({ ...step, isBookkeeping: true as const }))
      : []),
  ];
  const message = `${pathsOf(rollout)} is not in force, because a pod does not work with it`;
  return [
    'PodSpecRefused',
    { ...idle, message, blocked, steps, requeueAfterMs: 10_000, ...(retryAtMs && { dueAtMs: retryAtMs }) },
  ];
}

/** Corrects the condition SpecApplied, which only compares what the pods were made from. */
export function withTrialOutcome(world: World, condition: Condition): Condition {
  const blocked = blockedBy(world);
  if (blocked) return { ...condition, status: 'False', reason: 'PodSpecRefused', message: blocked.evidence };
  const [pod] = world.rollout?.unproven ?? [];
  if (!world.rollout || !pod || condition.status !== 'True') return condition;
  const message = `${pod.name} does not work with the new ${pathsOf(world.rollout)} yet`;
  return { ...condition, status: 'False', reason: 'PodSpecOnTrial', message };
}

/** The time until the next reconcile. No Kubernetes event marks the deadlines of a trial, so it is polled. */
export const trialDueMs = ({ rollout, pods }: World): number | undefined =>
  rollout && (rollout.unproven.length > 0 || pods.some(({ ready }) => !ready)) ? 2000 : undefined;

/** Step 4: records the spec once all members work with it, and forgets the trial of an edit that is gone. */
export function recordWorking(world: World): Step[] {
  const { resource, pods, notes, template, facts, rollout } = world;
  if (pods.length === 0) return [];
  const {
    trial,
    changesUser,
    images: _images,
    ...before
  } = rollout?.state ?? resource.rollout ?? { uid: resource.uid, revision: 0 };
  const names = wantedNames(world);
  const worksWithSpec = (pod: PodFact): boolean =>
    !hasOtherPodSpec(world, pod) &&
    (rollout
      ? works(world, pod, rollout.trial.excused) && pod.config === template.config?.text
      : servesIn(world, pod));
  // No pod differs for an endpoint that still awaits its address, but none has tried it either.
  const isTried = !rollout || world.rules.extraEndpoints?.whyPending(world) === undefined;
  const isProven =
    isTried && (notes ? isOpen(notes) : true) && names.length === pods.length && pods.every(worksWithSpec);
  const recorded = resource.rollout;
  // Some pods may never get the spec, as in a cluster too small to restart one. Any fallback is better than none, so for the first
  // record it is enough that one pod has the spec, and all serve.
  const isGoodEnough =
    isOpen(notes) && pods.some(worksWithSpec) && pods.every((pod) => servesIn(world, pod) && !pod.sidecar);
  if (!recorded && !isProven && !isGoodEnough) return [];
  const images = workingImages(world);
  // The size is the one that the cluster has reached, without a member that a storage move has added (`surgeFor`).
  const hasReachedSize = isProven && names.length === template.members && !world.surgeFor;
  const state: RolloutState = {
    ...before,
    ...(images && { images }),
    working: isProven || !recorded ? podFieldsIn(world) : recorded.working,
    members: !recorded || hasReachedSize ? names.length : recorded.members,
    // A password or TLS is recorded as soon as it appears, and forgotten only once a spec without it is proven.
    hasPassword:
      (facts.password?.ok && facts.password.value !== null) || (!isProven && recorded?.hasPassword === true),
    hasTls: pods.some(({ tls }) => tls) || (!isProven && recorded?.hasTls === true),
    ...(changesUser && !isProven && { changesUser }),
    ...(trial && rollout && !isProven && { trial: rollout.trial }),
  };
  if (isDeepStrictEqual(state, recorded)) return [];
  return [
    {
      ...record(state, 'recording what works, for members that must be recreated'),
      independent: true,
      isBookkeeping: true,
    },
  ];
}
