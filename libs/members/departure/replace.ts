import type { Step } from '../../reconciler/contract.ts';
import { isKept, type PodFact, type PvcFact } from '../facts/facts.ts';
import { endsSoon, hostOf, nodeOf } from '../facts/nodes.ts';
import type { Cause } from '../feature.ts';
import { answers, servesIn } from '../health/serving.ts';
import { majorityServes, servingWithout } from '../nodes/survival.ts';
import { missesLog } from '../objects/pod-volumes.ts';
import { keepUntilText, setAsideMs } from '../objects/pvc.ts';
import { mayRun } from '../precedence/in-force.ts';
import { durationMs } from '../spec/duration.ts';
import { type DiskFault, diskFaultOf, faultText } from '../state/disks.ts';
import { isOpen } from '../state/stored.ts';
import { deletePod } from '../steps/plan.ts';
import { keepPvc } from '../storage/keep-until.ts';
import { takePvc } from '../storage/pvc-retention.ts';
import { type Decided, pvcOfPod, type World } from '../world.ts';

/**
 * Replaces a member whose node or volume is lost, or on request. Pure.
 *
 * 1. Find the members whose replacement is due: requested, or `spec.replaceAfter` after their node or disk has failed.
 * 2. Refuse it unless the other members provably hold all data. The engine's adapter has a veto, `whyIrreplaceable`.
 * 3. Set the member's PVC aside: it loses its owner, and is retained for `spec.keepAfterDelete`.
 * 4. Release the member, and delete its pod. If the member is needed again before that, it gets its PVC back.
 * 5. The runbook then finds a member without data, and adds one under a new name.
 *
 * Invariant: the old volume is never mounted again under a member's name. So the database itself rejects an old process that was
 * only partitioned.
 */

/** Why the other members do not provably hold all data of this one; `undefined` if they do. */
export type WhyIrreplaceable<Where = World> = (world: Where, name: string) => string | undefined;

/** For databases whose members vote: a majority has every committed write. */
export const whyNoMajority = (
  world: World,
  name: string,
  voters: string[] | undefined,
): string | undefined =>
  voters && majorityServes(world, [name], voters)
    ? whyPvcNeeded(world, name, (lost) => majorityServes(world, lost, voters))
    : 'the other members do not form a healthy majority';

/** A member whose PVC is being deleted loses its data with its pod. So it does not count as a copy that allows this replacement. */
export function whyPvcNeeded(
  world: World,
  name: string,
  survives?: (lost: string[]) => boolean,
): string | undefined {
  const going = world.pods.filter((pod) => isGivenUp(world, pod)).map((pod) => pod.name);
  const isSpare = going.length === 0 || going.includes(name) || survives?.([name, ...going]);
  return isSpare ? undefined : `the PVC of ${going.join(', ')} is being deleted`;
}

/** Longer than a reboot or an OS upgrade takes, after which a member returns with its data. */
export const defaultReplaceAfter = '30m';

/** An engine's hooks for member replacement. */
export interface Replacing<Where> {
  /** If absent, no member is ever replaced. */
  whyIrreplaceable?: WhyIrreplaceable<Where>;
  /** The steps before a member that still runs is stopped, see departure/procedure.ts. */
  release?(world: Where, name: string, why: string): Step[];
  /** The member leads, and a switchover is about to end that. Its replacement then only waits. */
  isSwitchingOver?(world: Where, name: string): boolean;
  /** For databases that must remove a member before its data. `undefined` once that is done. */
  beforeReplacing?(world: Where, name: string, why: string): Decided | undefined;
  /**
   * A storage move first scales out by one, through `template.members`. With `replace`, the old member is then given up. With
   * `drain`, the runbook's scale-in moves its data away: it must remove `world.draining` first.
   */
  surge?: 'replace' | 'drain';
  /** Why a storage migration must wait for the members on these new PVCs, although they are available. */
  whyUnsettled?(world: Where, moved: PvcFact[]): string | undefined;
}

export interface Replacements {
  /** Overrides the runbook's decision. */
  decided?: Decided;
  /** Additional steps. */
  steps: Step[];
  /** Replacements that are due and refused. */
  causes: Cause[];
  /** Milliseconds until the wait for a NotReady node ends. */
  dueMs: number;
}

export function replacementsIn<Where extends World>(world: Where, replacing: Replacing<Where>): Replacements {
  const { whyIrreplaceable } = replacing;
  const { pods, notes, nowMs } = world;
  const isLeftAlone = !isOpen(notes) || !mayRun(world, 'replace');
  if (isLeftAlone || !whyIrreplaceable) return { steps: [], causes: [], dueMs: Number.POSITIVE_INFINITY };
  const wanted = pods.flatMap((pod) => {
    const due = dueOf(world, pod);
    return due ? [{ pod, ...due }] : [];
  });
  const judged = wanted
    .filter(({ atMs }) => atMs <= nowMs)
    .map((each) => ({
      ...each,
      refusal: whyNotReplaced(world, replacing, each.pod),
    }));
  const allowed = judged.filter(({ refusal }) => refusal === undefined);
  // A finalizer may keep such a pod for good, and the runbook must go on.
  const leftOver = allowed.filter(({ pod }) => pod.deleting && !isKept(pvcOfPod(world, pod)));
  const next = allowed.find((each) => !leftOver.includes(each));
  const decided =
    afterSettingAside(world, replacing) ?? (next && replaceNow(world, replacing, next.pod, next.because));
  return {
    ...(decided && { decided }),
    steps: leftOver.map(({ pod, because }) => ({
      ...deletePod(pod, `pod ${pod.name}: force-deleted, because ${because}`, { force: true }),
      independent: true,
    })),
    causes: judged.flatMap(({ pod, because, atMs, refusal }): Cause | Cause[] => {
      if (refusal === undefined || replacing.isSwitchingOver?.(world, pod.name)) return [];
      return {
        reason: 'ReplacementRefused',
        object: pod.name,
        problem: `${because}, but it is not replaced: ${refusal}`,
        action: 'bring the missing members or nodes back, or restore a backup',
        sinceMs: atMs,
      };
    }),
    dueMs: Math.min(...wanted.filter(({ atMs }) => atMs > nowMs).map(({ atMs }) => atMs - nowMs)),
  };
}

export const whyNotReplaced = <Where extends World>(
  world: Where,
  { whyIrreplaceable }: Replacing<Where>,
  pod: PodFact,
): string | undefined => whyNotNow(world, pod) ?? whyIrreplaceable?.(world, pod.name);

/** The next step of a replacement that `whyNotReplaced` allows. */
export const replaceNow = <Where extends World>(
  world: Where,
  { beforeReplacing, release }: Replacing<Where>,
  pod: PodFact,
  because: string,
): Decided => {
  const why = `replacing ${pod.name}: ${because}`;
  return (
    beforeReplacing?.(world, pod.name, why) ??
    giveUp(world, pod, because, release?.(world, pod.name, why) ?? [])
  );
};

/** When a member is to be replaced, and why. */
interface Due {
  atMs: number;
  because: string;
}

function dueOf(world: World, pod: PodFact): Due | undefined {
  const { resource } = world;
  const node = nodeOf(world, pod);
  const isLost = node === null || node?.ready === false || node?.outOfService === true;
  const fault = diskFaultOf(world, pod.name);
  if ((pod.deleting || isGivenUp(world, pod)) && !isLost && !fault) return undefined;
  if (resource.replace === pod.name) return { atMs: 0, because: 'its replacement was requested' };
  if (pod.volumes && missesLog(world.rules, pod) && world.template.replaceAfter !== 'never')
    return { atMs: 0, because: 'its log volume is empty or that of other data' };
  return isLost ? dueForNode(world, pod) : fault && dueForDisk(world, fault);
}

function dueForNode(world: World, pod: PodFact): Due | undefined {
  const { template } = world;
  const node = nodeOf(world, pod);
  const host = hostOf(world, pod);
  if (template.replaceAfter === 'never' || answers(world, pod)) return undefined;
  const after = template.replaceAfter ?? defaultReplaceAfter;
  const zone = world.facts.volumeZones?.[pod.name];
  // The disk outlives the nodes, and an upgrade or an autoscaler may bring a new one.
  if (zone !== undefined)
    return {
      atMs: Math.max(pod.hindrance?.sinceMs ?? world.nowMs, node?.sinceMs ?? 0) + (durationMs(after) ?? 0),
      because: `its volume is in zone ${zone}, which has had no ready node for ${after}`,
    };
  // Kubernetes deletes the pods of such a node. Only the next pod shows whether the volume can move.
  if (pod.nodeName === null && (node === null || node?.outOfService)) {
    const fate = node === null ? 'is deleted' : 'is out of service';
    return { atMs: 0, because: `its volume is on node ${host}, which ${fate}` };
  }
  if (!node || node.ready) return undefined;
  return {
    atMs: node.sinceMs + (durationMs(after) ?? 0),
    because: `its node ${host} is NotReady for ${after}`,
  };
}

function dueForDisk({ template, disks }: World, fault: DiskFault): Due | undefined {
  const after = template.replaceAfter ?? defaultReplaceAfter;
  if (after === 'never' || fault.unconfirmedSinceMs !== undefined) return undefined;
  const atMs = Math.max(fault.sinceMs, disks?.recoveredAtMs ?? 0) + (durationMs(after) ?? 0);
  return { atMs, because: `${faultText(fault)}, and it has not recovered in ${after}` };
}

/** A member that serves is removed only from a cluster at full strength, and a request waits while another member is losing its data. */
function whyNotNow(world: World, pod: PodFact): string | undefined {
  // An engine may take a member that answers for a good copy.
  const doubtful = world.pods.find(
    (other) => other !== pod && diskFaultOf(world, other.name) && answers(world, other),
  );
  if (doubtful) return `the volume of ${doubtful.name} takes no writes`;
  const serves = servesIn(world, pod);
  if (!serves && world.resource.replace !== pod.name) return undefined;
  if (serves && servingWithout(world, []).length < Math.max(world.template.members, world.pods.length))
    return 'not all other members are available';
  // A ready member may be out of service only for a moment, as in a switchover.
  const ending = world.pods.find((other) => other.name !== pod.name && endsSoon(world, other));
  if (ending && pod.ready) return `${ending.name} is terminating`;
  const going = world.pods.find((other) => other.name !== pod.name && isGivenUp(world, other));
  return going && `the PVC of ${going.name} is being deleted`;
}

const isGivenUp = (world: World, pod: PodFact): boolean =>
  pod.claimName !== null && !isKept(pvcOfPod(world, pod));

function giveUp(world: World, pod: PodFact, because: string, release: Step[]): Decided {
  const claim = pvcOfPod(world, pod);
  const untilMs = world.nowMs + setAsideMs(world.template.keepAfterDelete);
  const why = `replacing ${pod.name}: ${because}, and the other members hold all data`;
  const isSetAside = claim !== undefined && !claim.deleting;
  const stop = [...release, endPod(world, pod, why)];
  if (!isSetAside) return { message: why, steps: stop, requeueAfterMs: 300 };
  // The stored state is also written to every PVC as it was observed. So such a release follows in the next reconcile.
  const writesState = release.some(({ step }) => step === 'recordNotes');
  return {
    message: `${why}. Its PVC is retained until ${keepUntilText(untilMs)}`,
    // The PVC first, or the next reconcile would start a pod on it again.
    steps: [keepPvc(claim, untilMs, why, true), ...(writesState ? [] : stop)],
    requeueAfterMs: 300,
  };
}

/** No kubelet confirms the end of a pod on a NotReady node, or of a process that waits for its disk. */
const endPod = (world: World, pod: PodFact, why: string): Step => ({
  ...deletePod(
    pod,
    `pod ${pod.name}: ${why}`,
    nodeOf(world, pod)?.ready === false || diskFaultOf(world, pod.name) ? { force: true } : {},
  ),
  disruptive: true,
});

/** The PVC is set aside, and its pod still runs. If the member is needed again by now, it gets its PVC back. */
function afterSettingAside<Where extends World>(
  world: Where,
  replacing: Replacing<Where>,
): Decided | undefined {
  const claims = world.facts.claims.ok ? world.facts.claims.value : [];
  for (const pod of world.pods.filter(({ deleting }) => !deleting)) {
    const claim = claims.find(({ name }) => name === pod.claimName);
    if (!claim || claim.ownerUid !== null || claim.keepUntilMs === undefined || claim.deleting) continue;
    const refusal = whyNotReplaced(world, replacing, pod);
    const why = refusal
      ? `${pod.name} is not replaced: ${refusal}`
      : `replacing ${pod.name}: its PVC is retained`;
    const steps = refusal
      ? [takePvc(world, claim, undefined, why)]
      : [...(replacing.release?.(world, pod.name, why) ?? []), endPod(world, pod, why)];
    return { message: why, steps, requeueAfterMs: 300 };
  }
  return undefined;
}
