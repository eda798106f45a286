import {
  type Blocked,
  type Decided,
  dataUidOf,
  failoverSteps,
  isAboutToReturn,
  isFrozen,
  labels,
  lastContact,
  roleCommands,
  type Situation,
  type Step,
  switchoverSteps,
  type Transfer,
  whyLeaving,
  whyUnfit,
  withDoubtfulDisks,
} from '../../../sdk/internal/plan.ts';
import { requiresReplica } from '../durability.ts';
import { awaitedStandby, isAhead, type Position } from '../facts.ts';
import { pausePoolers, routePoolers } from '../pooler/plan.ts';
import { roles } from '../rules.ts';
import { isStandby } from '../source/mode.ts';
import type { Proof } from '../steps/index.ts';
import {
  awaitReplay,
  catchUp,
  designate,
  detach,
  detachCandidate,
  endSessions,
  follow,
  leaderAt,
  processOf,
  promote,
  recordPrimary,
  requiredAcks,
} from '../steps/plan.ts';
import {
  hasReturned,
  isResponding,
  isRunningPrimary,
  type Leader,
  namesOf,
  partition,
  type Responding,
  type Server,
  streamingReplicas,
  syncedSlots,
  type World,
  withMostSlots,
} from '../topology.ts';

/**
 * Failover and switchover. PostgreSQL has no election, so Quorate picks the primary, and need not reach the old one.
 *
 * The stored state `notes.leader` names the primary and its synchronous standbys (`followers`). A write is acknowledged once
 * `copies` of those have it. `heir` is the target of a planned switchover, which ../departure.ts records.
 *
 * 1. Find the candidates: so many synchronous standbys that fewer than `copies` others remain (`candidatesOf`).
 * 2. Detach them from the old primary. That fences it, because too few standbys are left to acknowledge a commit.
 * 3. Choose the candidate with the highest LSN. Every acknowledged write has reached one of the candidates, so this one has all.
 * 4. Record it as the primary, promote it, and attach the other candidates to it (`promotionOf`).
 *
 * `directSwitchover` and `directFailover` try steps 2 to 4 in one plan. If that stops halfway, later reconciles do the rest.
 *
 * Invariant: no acknowledged write is lost. With too few candidates, Quorate waits for the old primary or for the user's choice.
 * This relies on `setSyncStandbys` in ../steps/plan.ts, which keeps the stored state in line with the primary's setting.
 */

/** A detached replica that has replayed all its WAL. */
type Detached = Responding & { report: { position: Position } };

const isDetached = (server: Responding): server is Detached => server.report.position !== null;

/** The actual primary is not the recorded one: older state was restored, or a replica was promoted manually. */
export const leaderOutdated: Situation<World> = {
  reason: 'PrimaryChanged',
  decide(world) {
    const { primary, replicas, notes } = world;
    if (!notes?.formed || isRunningPrimary(primary)) return undefined;
    const found = replicas
      .filter(isRunningPrimary)
      .find(({ name, pod }) => pod.role === roles.primary || primary?.report?.follows === name);
    if (!found) return undefined;
    const why = `${found.name} is primary, but the stored state names another member`;
    const steps = recordPrimary(world, leaderAt(found, (notes.leader?.timeline ?? 0) + 1), why);
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/**
 * Whether a switchover is recorded, and its primary still runs or is terminating with a `preStop` hook. A terminating primary shuts
 * down soon after its replicas are detached, perhaps before one of them is promoted.
 */
const isPlanned = ({ primary, notes }: World): boolean =>
  notes?.leader?.heir !== undefined &&
  (isRunningPrimary(primary) || (primary?.pod?.deleting === true && primary.pod.hasPreStop === true));

/**
 * Whether the primary must be failed over although it may still respond or stream: its disk takes no writes, it is cut off from a
 * majority of the members, or its process hangs. Never while the disk of a candidate is in doubt too.
 */
function mustGiveWay(world: World, candidates: Responding[]): boolean {
  const { pod, name = '' } = world.primary ?? {};
  if (!pod || candidates.some((each) => withDoubtfulDisks(world).includes(each.name))) return false;
  return (
    whyUnfit(world, pod) !== undefined ||
    partition.isLost(world) ||
    (isFrozen(world, pod) && !lastContact(world, name))
  );
}

/** Decides whether the primary is replaced: because it is lost or cannot commit, or because a switchover is recorded. */
export const failingOver: Situation<World> = {
  reason: 'PrimaryLost',
  decide(world) {
    const { primary, replicas, notes } = world;
    const leader = notes?.leader;
    if (!notes?.formed) return undefined;
    if (!leader) {
      if (isRunningPrimary(primary)) return undefined;
      return chosenManually(world, 'the stored state names no primary');
    }
    const { name, heir, ...rest } = leader;
    const candidates = candidatesOf(replicas, leader);
    // A string is the reason why there are too few candidates.
    const hasCandidates = typeof candidates !== 'string';
    if (hasCandidates && mustGiveWay(world, candidates)) return replacePrimary(world, name, candidates);

    // From here on, a primary that runs is replaced only by a switchover, which needs a recorded target.
    const isSwitchover = isRunningPrimary(primary);
    if (isSwitchover && heir === undefined) return undefined;

    // A primary that refuses Quorate's login, or from which a replica still streams, is alive.
    const signOfLife = lastContact(world, name);
    if (signOfLife) return wait(signOfLife, [name], 1000);
    const streaming = replicas.find(({ report }) => report?.isLinked && report.follows === name);
    // A terminating primary is not waited for: it rejects clients, and its shutdown can take minutes.
    const isEnding = primary?.pod?.deleting === true && hasCandidates;
    if (streaming && !isSwitchover && !isEnding)
      return wait(
        `primary ${name} is unreachable, but ${streaming.name} still streams from it; not failing over`,
        [name],
        250,
      );

    if (!hasCandidates) {
      if (!isSwitchover) return withoutCandidate(world, name, candidates);
      const why = `switchover cancelled, ${name} stays primary: ${candidates}`;
      return { message: why, steps: recordPrimary(world, { name, ...rest }, why), requeueAfterMs: 100 };
    }
    return replacePrimary(world, name, candidates);
  },
};

/** Steps 2 to 4. `name` is the old primary. */
function replacePrimary(world: World, name: string, candidates: Responding[]): Decided {
  const cause = isPlanned(world) ? 'switchover' : 'failover';
  const attached = candidates.filter((server) => !isDetached(server));
  const direct = isPlanned(world)
    ? directSwitchover(world, candidates)
    : directFailover(world, name, candidates);
  if (direct) return direct;
  if (attached.length > 0) {
    const why = `${cause}: detaching replicas to fence primary ${name}`;
    return {
      message: why,
      about: [name],
      steps: [
        ...(isPlanned(world) ? pausePoolers(world) : []),
        // The highest LSN wins in step 3, so the target of a switchover is detached last.
        ...attached
          .toSorted((a, b) => Number(isHeir(world, a)) - Number(isHeir(world, b)))
          .map((server) => detach(server, `detaching ${server.name} to fence ${name}`)),
      ],
      requeueAfterMs: 100,
    };
  }
  return promoted(world, candidates.filter(isDetached), `${cause} from ${name}`);
}

const nextTimeline = ({ notes }: World): number => (notes?.leader?.timeline ?? 1) + 1;

/** A sort key: 1 for a member that should not become the primary, as on a cordoned node, and 0 for any other. */
const isLeavingIn =
  (world: World) =>
  ({ pod }: Server): number =>
    Number(whyLeaving(world, pod) !== undefined);

/** Whether this member is the recorded target of the switchover. */
const isHeir = ({ notes }: World, { name }: Server): boolean => name === notes?.leader?.heir;

/**
 * The whole switchover in one plan, because clients wait from the moment that writes pause. No plan can know the final LSNs, so the
 * steps compare the target's with those of the other candidates (`rivals`). If a step stops the plan, the next reconcile goes on as
 * in a failover.
 */
function directSwitchover(world: World, candidates: Responding[]): Decided | undefined {
  const { primary } = world;
  const heir = streamingReplicas(world).find((each) => isHeir(world, each) && candidates.includes(each));
  if (!heir || !isRunningPrimary(primary) || isStandby(world) || mustGiveWay(world, candidates))
    return undefined;
  const why = `switchover from ${primary.name}: promoting ${heir.name}`;
  const others = candidates.filter((each) => each !== heir);
  const rivals = others.map(processOf);
  // Commits go on while the target and these standbys stream. The other candidates are detached before writes pause.
  const neededForCommits = streamingReplicas(world)
    .filter((each) => others.includes(each))
    .slice(0, primary.report.confirming.count - 1);
  const fence = (server: Responding): Step =>
    detach(server, `detaching ${server.name} to fence ${primary.name}`);
  const promotion = promotionOf(world, heir, others, why, { rivals });
  const steps = switchoverSteps(world, primary.pod, heir.pod, {
    ...promotion,
    prepare: [
      awaitReplay(heir, primary),
      ...others.filter((each) => !neededForCommits.includes(each)).map(fence),
    ],
    poolers: { pause: pausePoolers(world), route: routePoolers(world, heir, true) },
    steps: [
      ...neededForCommits.map(fence),
      detachCandidate(heir, rivals, nextTimeline(world)),
      ...promotion.steps,
    ],
    endSessions: endSessions(primary),
  });
  return { message: why, about: [primary.name], steps, requeueAfterMs: 50 };
}

/**
 * The replicas mostly have equal LSNs. So the plan that detaches them also tries to promote the one that would win a tie. If another
 * replica is ahead, `detachCandidate` stops the plan, and the next reconcile chooses by LSN.
 */
function directFailover(world: World, name: string, candidates: Responding[]): Decided | undefined {
  const staying = candidates.filter((each) => !isLeavingIn(world)(each));
  const [favourite] = withMostSlots(staying);
  if (!favourite || candidates.some(isDetached) || isStandby(world)) return undefined;
  const why = `failover from ${name}: promoting ${favourite.name}, unless another replica is ahead`;
  const others = candidates.filter((each) => each !== favourite);
  const rivals = others.map(processOf);
  const steps = [
    ...others.map((server) => detach(server, `detaching ${server.name} to fence ${name}`)),
    detachCandidate(favourite, rivals, nextTimeline(world)),
    ...failoverSteps(world, favourite.pod, promotionOf(world, favourite, others, why, { rivals })),
  ];
  return { message: why, about: [name], steps, requeueAfterMs: 100 };
}

/** A planned switchover has its own reason, so that alerts do not mistake it for a failover. */
export const switchingOver: Situation<World> = {
  reason: 'Switchover',
  decide: (world) => (isPlanned(world) ? failingOver.decide(world) : undefined),
};

/**
 * Steps 3 and 4, once all candidates are detached. The highest LSN wins. Among equals, a member that is not about to leave wins, and
 * then the one with the most synced logical slots.
 */
function promoted(world: World, candidates: Detached[], cause: string): Decided {
  const isLeaving = isLeavingIn(world);
  const leadOf = (a: Detached, b: Detached) => Number(isAhead(a.report.position, b.report.position));
  const [best, ...others] = candidates.toSorted(
    (a, b) => leadOf(b, a) - leadOf(a, b) || isLeaving(a) - isLeaving(b) || syncedSlots(b) - syncedSlots(a),
  );
  if (!best) throw new Error('no promotion candidate');
  // A replica that is behind may have logical slots that `best` lacks. It then gets a chance to fetch the missing WAL from `best`.
  const [slotHolder = best] = withMostSlots([
    best,
    ...others.filter(
      (each) =>
        isLeaving(each) <= isLeaving(best) && each.report.position.timeline === best.report.position.timeline,
    ),
  ]);
  const why = `${cause}: promoting ${best.name}, which has every acknowledged write`;
  const promotion = promotionOf(world, best, others, why, { position: best.report.position });
  // A switchover gets here in a standby cluster, or if its direct plan was interrupted. The old primary then still runs.
  const former = isPlanned(world) && isRunningPrimary(world.primary) ? world.primary : undefined;
  return {
    message: why,
    steps: [
      // If `catchUp` succeeds, the plan ends here, and the next one finds equal LSNs. Otherwise the slots are given up.
      ...(slotHolder === best ? [] : [catchUp(world, slotHolder, best, best.report.position)]),
      // A replica may have been reattaching just as it was observed.
      ...others.map((server) => detach(server, `${server.name}: ensuring that it is still detached`)),
      ...(former?.pod
        ? switchoverSteps(world, former.pod, best.pod, promotion)
        : failoverSteps(world, best.pod, promotion)),
    ],
    requeueAfterMs: 100,
  };
}

/**
 * Step 4. Records the new primary, then promotes it, with `others` as its synchronous standbys. `proof` is what the promotion checks
 * again when it runs: the candidate's LSN, or the replicas that it must not be behind.
 */
function promotionOf(
  world: World,
  server: Responding,
  others: Responding[],
  why: string,
  proof: Proof,
): Transfer {
  const { notes, template } = world;
  const position = 'position' in proof ? proof.position : undefined;
  const latestTimeline = Math.max(notes?.leader?.timeline ?? 1, position?.timeline ?? 1);
  // A standby cluster replays the timelines of its source, and starts none.
  const timeline = isStandby(world) ? latestTimeline : latestTimeline + 1;
  // In a partition, the other replica may have left the synchronous standbys first. It is no candidate then, but can acknowledge.
  const spare = notes?.leader?.cutOffAtMs
    ? world.replicas.filter((each) => each !== server && each.report)
    : [];
  const names = (others.length > 0 ? others : spare).map(({ name }) => name).sort();
  // The new `synchronous_standby_names`. With `spec.durability: strict` and no replica, a placeholder makes commits wait.
  const confirming =
    names.length === 0 && requiresReplica(world)
      ? awaitedStandby
      : { count: requiredAcks(template.members, names), names };
  return {
    steps: [
      ...recordPrimary(world, leaderAt(server, timeline), why),
      position && isStandby(world)
        ? designate(server, position, confirming, why)
        : promote(server, proof, timeline, confirming, why),
    ],
    // Later reconciles would attach these replicas too, but no client could commit until then.
    reattach: others.map((each): Step => ({ ...follow(world, each, server), independent: true })),
    poolers: { pause: [], route: routePoolers(world, server) },
  };
}

const wait = (message: string, about: string[], requeueAfterMs: number) => ({
  message,
  about,
  requeueAfterMs,
});

/** Step 1. Enough synchronous standbys to cover every acknowledged write, or the reason why there are too few. */
function candidatesOf(replicas: Server[], { followers, copies }: Leader): Responding[] | string {
  if (copies === undefined) return "no replica has all the primary's data";
  const names = Object.keys(followers).sort();
  const candidates = replicas
    .filter(isResponding)
    .filter(({ name, report, pod }) => names.includes(name) && !report.isPrimary && !pod.deleting);
  // Each acknowledged write is on `copies` standbys. So with at most `copies - 1` missing, one of the candidates has it.
  if (candidates.length >= names.length - copies + 1) return candidates;
  const missing = names.filter((name) => !candidates.some((server) => server.name === name));
  return `${missing.join(', ')} may have writes that no other replica has`;
}

/** Without a candidate, only the recorded primary has all the data. */
function withoutCandidate(world: World, name: string, obstacle: string): Decided {
  const { primary } = world;
  // The recorded primary answers, but is in recovery, as after a promotion that was recorded and then interrupted.
  if (isResponding(primary)) {
    const why = `promoting the recorded primary ${name}: it has its data, and ${obstacle}`;
    const steps = isDetached(primary)
      ? failoverSteps(
          world,
          primary.pod,
          promotionOf(world, primary, [], why, { position: primary.report.position }),
        )
      : [detach(primary, why)];
    return { message: why, steps, requeueAfterMs: 100 };
  }
  if (primary && hasReturned(primary)) {
    const message = `waiting for primary ${name} to return: ${obstacle}`;
    // The primary still has a pod or a PVC. But it may never return, so the user can choose a responding replica.
    const { blocked, ...chosen }: Decided = world.replicas.some(isResponding)
      ? chosenManually(world, message)
      : { message };
    const isBlocked = blocked && !isAboutToReturn(primary, world.nowMs);
    return { ...chosen, ...(isBlocked && { blocked }), about: [name], requeueAfterMs: 1000 };
  }
  const chosen = chosenManually(world, `primary ${name} and its data are lost, and ${obstacle}`);
  return chosen.blocked ? { ...chosen, isDataLost: hasTooFewStandbys(world) } : chosen;
}

/** `candidatesOf` would find too few even if every synchronous standby that still has its data answered. */
function hasTooFewStandbys({ notes, replicas }: World): boolean {
  if (!notes?.leader) return false;
  const { followers, copies = 0 } = notes.leader;
  const isLost = (name: string): boolean => !replicas.some((each) => each.name === name && hasReturned(each));
  return Object.keys(followers).filter(isLost).length >= copies;
}

/** A manually set role label selects the primary. If the stored state was lost, the existing label does. */
function chosenManually(world: World, evidence: string): Decided {
  const { servers, notes } = world;
  const [one, ...others] = servers.filter(isResponding).filter(({ pod }) => pod.role === roles.primary);
  // A label on the recorded primary itself is Quorate's own, and no choice of the user.
  if (one && others.length === 0 && dataUidOf(one) !== notes?.leader?.claim) {
    const why = `${one.name} is selected as primary by its label ${labels.role}`;
    const steps = recordPrimary(world, leaderAt(one, (notes?.leader?.timeline ?? 0) + 1), why);
    return { message: why, steps, requeueAfterMs: 100 };
  }
  const blocked: Blocked = {
    rule: 'promoting a server that may lack acknowledged writes requires manual confirmation',
    evidence,
    action: `compare the data of the members (${namesOf(servers)}), then choose one: ${roleCommands(servers.filter(isResponding), roles.primary)}`,
  };
  return { message: evidence, blocked, requeueAfterMs: 5000 };
}
