import {
  change,
  configReloaded,
  counted,
  ensureServices,
  followRole,
  guard,
  idle,
  isReadOnly,
  isTerminating,
  onlyIf,
  passwordChanging,
  plannedUpdate,
  recordState,
  repair,
  repairOrChange,
  rollingUpdateBy,
  type Situation,
} from '../../../../sdk/internal/plan.ts';
import { podsMissing } from '../../situations/bootstrap.ts';
import { modeChangeRefused } from '../../situations/kind.ts';
import { correcting, unready } from '../../situations/rolling-update.ts';
import { scalingOut } from '../../situations/shards.ts';
import type { Node } from '../../topology.ts';
import { departure } from '../departure.ts';
import { leaderAt, primaryRole, recordPrimary } from '../steps/plan.ts';
import { isActivePrimary, isDetached, isServer, type Server, type World } from '../topology.ts';
import { leaving } from './replication.ts';

/**
 * The runbook while the cluster follows `spec.source`, as a standby or during a migration. ../runbook.ts lists it before failover,
 * and explains the classes of work. The first situation that applies decides.
 *
 * No server is promoted. The stored primary is the member that the source pod connects to the source (see ../../source/index.ts).
 * The source has all data, so any member can replace it.
 */

/** Completes the bootstrap once all initial servers respond, with the first as the stored primary. */
const forming: Situation<World> = {
  reason: 'Forming',
  decide(world) {
    const { notes, ring } = world;
    if (!notes || notes.formed) return undefined;
    const living = ring.nodes.filter(isServer).filter(({ pod }) => !pod.deleting);
    const [first] = living;
    if (!first || living.length < notes.seeds) {
      const message = `${living.length} of ${notes.seeds} servers respond`;
      return { message, steps: ensureServices(world, false), requeueAfterMs: 500 };
    }
    const why = `all servers are up; ${first.name} replicates from spec.source`;
    const formed = recordState(world, { ...notes, formed: true, leader: leaderAt(first) }, why);
    return { message: why, steps: [formed, ...ensureServices(world, true)], requeueAfterMs: 100 };
  },
};

/**
 * Whether the member's pod is gone or terminating, or its Kubernetes node is not ready. A server does not respond while it loads a
 * snapshot, so silence alone proves nothing.
 */
function isGone({ facts }: World, { pod }: Node): boolean {
  const node = facts.nodes[pod?.nodeName ?? ''];
  return !pod?.ip || pod.deleting || (node?.ok === true && node.value?.ready !== true);
}

/** A replica that is still connected has no final offset, and is up to date. */
const offsetOf = ({ report }: Server): number => report.copy.offset ?? Number.MAX_SAFE_INTEGER;

/** Stores the replica with the highest offset as primary, if the stored one is gone. */
const primaryReplaced: Situation<World> = {
  reason: 'PrimaryLost',
  decide(world) {
    const { primary, replicas, notes } = world;
    // The primary is not replaced once a promotion has begun, which must end on the member that it has compared with the source.
    if (notes?.source?.phase !== 'Following' || !notes.formed) return undefined;
    if (primary && !isGone(world, primary)) return undefined;
    const [best] = replicas
      .filter(isServer)
      .filter((node) => !isGone(world, node) && (!primary || offsetOf(node) > 0))
      .sort((a, b) => offsetOf(b) - offsetOf(a));
    if (!best) return undefined;
    const why = `${best.name} replaces ${notes.leader?.name} as the replica of spec.source`;
    const steps = [...followRole(world, primaryRole, []), ...recordPrimary(world, leaderAt(best), why)];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/** Gives the stored primary the role label, so that readers find it through its Service. */
const labelled: Situation<World> = {
  reason: 'PrimaryChanged',
  decide(world) {
    const { pod } = world.primary ?? {};
    if (!pod || pod.deleting) return undefined;
    const steps = followRole(world, primaryRole, [pod]);
    return steps.length === 0 ? undefined : { message: `${pod.name} replicates from spec.source`, steps };
  },
};

const rolling = rollingUpdateBy(departure);

/**
 * The rolling update. It needs every server to respond, so that none is loading a snapshot. It waits for unready members only
 * while the link to the source is up (`ring.isWhole`), because the update may be what the members need to connect.
 */
const updating: Situation<World> = {
  reason: rolling.reason,
  decide(world) {
    const { ring, pods } = world;
    const areAllResponding = ring.nodes.every(isServer) && !pods.some(isTerminating);
    return areAllResponding && (!ring.isWhole || !unready.decide(world)) ? rolling.decide(world) : undefined;
  },
};

const healthy: Situation<World> = {
  reason: 'Healthy',
  decide: ({ primary, replicas }) => ({
    message: `${primary?.name} replicates from spec.source, with ${counted(replicas.length, 'replica')}`,
    requeueAfterMs: 10_000,
  }),
};

/**
 * Waits for the primary to stop replicating at the end of a promotion. One that has restarted meanwhile is detached, and is
 * promoted by the usual runbook.
 */
const detaching: Situation<World> = {
  reason: 'Promoting',
  decide({ notes, primary }) {
    if (notes?.source?.phase !== 'Detaching' || !isServer(primary)) return undefined;
    const { name } = primary;
    if (isDetached(primary) || isActivePrimary(primary)) return undefined;
    return { message: `waiting for ${name} to stop replicating from spec.source`, requeueAfterMs: 100 };
  },
};

const whileFollowing: Situation<World>[] = [
  repair(primaryReplaced),
  repair(podsMissing),
  repair(correcting),
  guard(forming),
  repair(labelled),
  repairOrChange(scalingOut),
  change(leaving),
  change(configReloaded),
  change(passwordChanging),
  plannedUpdate(updating),
  repair(unready),
  change(modeChangeRefused),
  idle(healthy),
];

export const following: Situation<World>[] = [
  ...whileFollowing.map((situation) => onlyIf<World>(({ notes }) => isReadOnly(notes?.source), situation)),
  guard(detaching),
];
