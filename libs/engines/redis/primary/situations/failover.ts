import {
  type Blocked,
  type Decided,
  ensureServices,
  followRole,
  hasExited,
  isAboutToReturn,
  isStalling,
  labels,
  lastContact,
  recordState,
  roleCommands,
  type Situation,
  whyUnfit,
} from '../../../../sdk/internal/plan.ts';
import { canReturn, isCache, type Node, namesOf } from '../../topology.ts';
import { lead, leaderAt, primaryRole, recordPrimary, turnAway } from '../steps/plan.ts';
import {
  connectedReplicas,
  follows,
  isActivePrimary,
  isDetached,
  isServer,
  type Leader,
  partition,
  type Server,
  stillConnectedTo,
  type World,
} from '../topology.ts';

/**
 * Chooses the primary: at bootstrap, and when it is lost. A server never promotes itself. The choice is stored first, then
 * applied.
 *
 * The stored choice is `notes.leader`:
 * - `followers` has the run ID of each replica that was attached to the primary. Any of them may have acknowledged writes.
 * - `history` is the primary's replication ID. It is set only while the primary accepts no unreplicated writes.
 * - `heir` is the target of a switchover in progress.
 *
 * In a server's report, `of` is `null` on a primary, and `copy` has its replication ID (`history`) and offset. A detached replica
 * replicates from an address where nothing listens, so it is read-only, and its offset is final.
 */

/** Promotes the first primary once all initial servers respond. There is no data yet, so any server will do. */
export const bootstrapping: Situation<World> = {
  reason: 'Forming',
  decide(world) {
    const { notes, ring, primary } = world;
    if (!notes || notes.formed || isActivePrimary(primary)) return undefined;
    const living = ring.nodes.filter(isServer).filter(({ pod }) => !pod.deleting);
    const first = living.find(isDetached);
    if (living.length < notes.seeds || !first)
      return {
        message: `${living.length} of ${notes.seeds} servers respond`,
        steps: ensureServices(world, false),
        requeueAfterMs: 500,
      };
    const why = `all servers are up; promoting ${first.name} as the initial primary`;
    return { message: why, steps: lead(world, first, why), requeueAfterMs: 100 };
  },
};

/** Admits clients once all replicas are connected, because from then on there is data to lose. */
export const formed: Situation<World> = {
  reason: 'Forming',
  decide(world) {
    const { notes, primary, replicas } = world;
    if (!notes || notes.formed) return undefined;
    const late = replicas.filter((node) => !connectedReplicas(world).some((each) => each === node));
    if (late.length > 0)
      return wait(
        `waiting for ${namesOf(late)} to replicate from ${primary?.name}`,
        namesOf(late).split(', '),
        500,
      );
    const why = `${primary?.name} is primary, and all replicas are connected`;
    const steps = [recordState(world, { ...notes, formed: true }, why), ...ensureServices(world, true)];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/**
 * Corrects the stored primary if another server is the actual one, after a switchover or a rollback of the stored state. That
 * server is the promoted target of the switchover, or a primary with the role label (which is removed before any other promotion),
 * or the server that the stored primary replicates from.
 */
export const leaderOutdated: Situation<World> = {
  reason: 'PrimaryChanged',
  decide(world) {
    const { primary, replicas, notes } = world;
    const isSwitchoverTarget = primary !== undefined && primary.name === notes?.leader?.heir;
    if (!notes?.formed || (isActivePrimary(primary) && !isSwitchoverTarget)) return undefined;
    const isChosen = (node: Node): boolean =>
      (isActivePrimary(node) && node.pod.role === primaryRole) ||
      (primary !== undefined && follows(primary, node));
    const candidate = isSwitchoverTarget ? primary : replicas.find(isChosen);
    if (!candidate) return undefined;
    const why = `${candidate.name} is now primary; updating the stored state`;
    const found = isActivePrimary(candidate) ? followRole(world, primaryRole, [candidate.pod]) : [];
    const steps = [...recordPrimary(world, leaderAt(candidate), why), ...found];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/**
 * Fails over when the primary is lost, has restarted, or cannot commit.
 *
 * 1. Wait while there is evidence that the primary is alive.
 * 2. Require all replicas that may have acknowledged writes. If one is missing, see `withoutCandidate`.
 * 3. Detach them all. They then acknowledge nothing more.
 * 4. Wait until the old primary must have noticed that its replicas are gone, and rejects writes.
 * 5. Promote the replica with the highest offset in the primary's replication history.
 *
 * Invariant: every replicated write is on at least one of the detached replicas, so the one with the highest offset has them all.
 * The step `lead` rechecks that this replica is still detached at that offset.
 */
export const primaryLost: Situation<World> = {
  reason: 'PrimaryLost',
  decide(world) {
    const { primary, replicas, notes } = world;
    const leader = notes?.leader;
    if (!notes?.formed || (isActivePrimary(primary) && !mustBeReplaced(world))) return undefined;
    if (!leader) return chosenManually(world, 'the stored state names no primary');
    const { name } = leader;
    const alive = lastContact(world, name);
    if (alive) return wait(alive, [name], 1000);
    if (primary?.pod && isStalling(world, primary.pod))
      return wait(
        `primary ${name} accepts connections and does not answer; waiting for spec.failoverAfter`,
        [name],
        500,
      );
    const connected = stillConnectedTo(primary, replicas);
    if (connected)
      return wait(
        `primary ${name} is unreachable, but ${connected.name} still replicates from it; not failing over`,
        [name],
        1000,
      );

    const candidates = candidatesOf(replicas, leader);
    if (typeof candidates === 'string') return withoutCandidate(world, name, candidates);
    const attached = candidates.filter((node) => !isDetached(node));
    if (attached.length > 0) {
      const why = `failover: detaching replicas to fence primary ${name}`;
      const steps = attached.map((node) => turnAway(node, why));
      return { message: why, about: [name], steps, requeueAfterMs: 200 };
    }
    // Step 4. The process can outlive a force-deleted pod, so the wait is skipped only if the old primary reports itself as a replica.
    // `isApart`: a replica has been detached for so long that its former primary does not count it.
    const isNowReplica = Boolean(primary?.report?.of);
    if (!isNowReplica && !candidates.every(({ report }) => report.copy.isApart))
      return wait(
        `failover: waiting for lost primary ${name} to stop accepting writes, in case it is still running`,
        [name],
        200,
      );
    const [best] = candidates
      .filter(({ report }) => report.copy.history === leader.history)
      .sort((a, b) => (b.report.copy.offset ?? 0) - (a.report.copy.offset ?? 0));
    if (!best) return withoutCandidate(world, name, 'no replica has all of its data');
    const why = `failover from ${name}: promoting ${best.name}, which has every write acknowledged by a replica`;
    return { message: why, about: [name], steps: lead(world, best, why), requeueAfterMs: 100 };
  },
};

/**
 * Whether a primary that responds must be failed over: it is cut off from a majority, or its pod is being deleted with a faulty
 * disk. That also requires a replica that can be promoted.
 */
function mustBeReplaced(world: World): boolean {
  const { primary, replicas, notes } = world;
  if (!notes?.leader || !primary?.pod) return false;
  const { history } = notes.leader;
  const candidates = candidatesOf(replicas, notes.leader);
  if (typeof candidates === 'string' || !candidates.some(({ report }) => report.copy.history === history))
    return false;
  return partition.isLost(world) || (primary.pod.deleting && whyUnfit(world, primary.pod) !== undefined);
}

const wait = (message: string, about: string[], requeueAfterMs: number) => ({
  message,
  about,
  requeueAfterMs,
});

/** All replicas that may have acknowledged writes, or the reason why failover is unsafe. */
function candidatesOf(replicas: Node[], { followers, history }: Leader): Server[] | string {
  if (history === undefined) return 'no replica has all of its data';
  const candidates = replicas
    .filter(isServer)
    .filter(({ name, report }) => followers[name] === report.id && report.of !== null);
  const missing = Object.keys(followers)
    .filter((name) => !candidates.some((node) => node.name === name))
    .sort();
  return missing.length > 0 ? `${missing.join(', ')} may have writes that no other replica has` : candidates;
}

/**
 * Without a promotion candidate, only the old primary is known to have all the data. So Quorate waits for it, or promotes it again
 * after a restart. If its data is gone, or a switchover may have promoted another server, the user chooses. `obstacle` says why
 * there is no candidate.
 */
function withoutCandidate(world: World, name: string, obstacle: string): Decided {
  const { primary, replicas, notes } = world;
  const ofCache = isCache(world.spec) && failoverOfCache(world, name);
  if (ofCache) return ofCache;
  // The target of an interrupted switchover may have taken writes as primary.
  const candidate = replicas.find((node) => node.name === notes?.leader?.heir);
  if (candidate && canReturn(candidate) && !candidate.report)
    return waitFor(
      world,
      candidate,
      `waiting for ${candidate.name}: it may have replaced ${name} as primary`,
    );
  if (candidate && isDetached(candidate))
    return chosenManually(world, `${name} and ${candidate.name} were both lost during a switchover`);
  if (isServer(primary) && isDetached(primary)) {
    const why = `promoting ${name}: its data is intact, and ${obstacle}`;
    return { message: why, steps: lead(world, primary, why), requeueAfterMs: 100 };
  }
  if (primary && canReturn(primary) && !primary.report)
    return waitFor(world, primary, `waiting for primary ${name} to return: ${obstacle}`);
  const fate = primary?.report ? 'was made a replica of a server that is gone' : 'is gone with its data';
  return chosenManually(world, `${name} ${fate}, and ${obstacle}`);
}

/**
 * A cache has no PVCs, so its primary has lost its keys if it has restarted. Quorate fails over to the server with the highest
 * replication offset, although that server may lack acknowledged writes. The fencing is as in steps 3 and 4 of `primaryLost`.
 */
function failoverOfCache(world: World, name: string): Decided | undefined {
  const { ring, primary } = world;
  const silent = ring.nodes.find(({ pod, report }) => pod?.hasRun && !hasExited(pod) && !report);
  if (silent) return waitFor(world, silent, `waiting for ${silent.name}: it may have the keys of ${name}`);
  const servers = ring.nodes.filter(isServer).filter(({ report }) => report.of !== null);
  const offsetOf = ({ report }: Server) => report.copy.offset ?? 0;
  const [best] = servers.toSorted(
    (a, b) => offsetOf(b) - offsetOf(a) || Number(b === primary) - Number(a === primary),
  );
  if (!best)
    return ring.nodes.some(isServer) ? undefined : wait('waiting for a server to respond', [name], 1000);
  const why = `failover from ${name}: promoting the server with the most keys, which may lack acknowledged writes`;
  const attached = servers.filter((node) => !isDetached(node));
  if (attached.length > 0)
    return {
      message: why,
      about: [name],
      steps: attached.map((node) => turnAway(node, why)),
      requeueAfterMs: 200,
    };
  // The process can outlive a force-deleted pod.
  if (!primary?.report && !servers.every(({ report }) => report.copy.isApart)) return wait(why, [name], 200);
  return { message: why, about: [name], steps: lead(world, best, why), requeueAfterMs: 100 };
}

/** Waits for this member. It may never return, so the user can choose another running server meanwhile. */
function waitFor(world: World, node: Node, message: string): Decided {
  const { blocked, ...chosen }: Decided = world.ring.nodes.some(isServer)
    ? chosenManually(world, message)
    : { message };
  const isBlocked = blocked && !isAboutToReturn(node, world.nowMs);
  return { ...chosen, ...(isBlocked && { blocked }), about: [node.name], requeueAfterMs: 1000 };
}

/**
 * Stores the one server that has the primary's role label, or blocks until the user labels one. Quorate has no safe choice at this
 * point, so the label was either set by the user, or predates the loss of the stored state.
 */
function chosenManually(world: World, evidence: string): Decided {
  const { ring } = world;
  const chosen = ring.nodes.filter(isServer).filter(({ pod }) => pod.role === primaryRole);
  const [one] = chosen;
  if (one && chosen.length === 1) {
    const why = `${one.name} is selected as primary by its ${labels.role} label`;
    const detach = isActivePrimary(one) || isDetached(one) ? [] : [turnAway(one, why)];
    return {
      message: why,
      steps: [...detach, ...recordPrimary(world, leaderAt(one), why)],
      requeueAfterMs: 100,
    };
  }
  const blocked: Blocked = {
    rule: 'a server that may lack acknowledged writes is never promoted automatically',
    evidence,
    action: `check the data on each server (${namesOf(ring.nodes)}) and choose a primary: ${roleCommands(ring.nodes.filter(isServer), primaryRole)}; or restore a backup`,
  };
  return { message: evidence, blocked, requeueAfterMs: 5000 };
}
