import { type Blocked, isAboutToReturn, isKept } from '../../../sdk/internal/plan.ts';
import { countOf, slotsAtOnce } from '../facts.ts';
import { clientPort, tlsPort } from '../ports.ts';
import { claimSlots, forget } from '../steps/plan.ts';
import {
  canReturn,
  isReachable,
  type Node,
  namesOf,
  type RedisSituation,
  type Shard,
  shardsWithoutPrimary,
} from '../topology.ts';
import { isAccepted, lostRule, lostShards } from './lost-shards.ts';

/** Temporary and permanent loss of nodes and shards. */

/** Some nodes are reachable by their peers but not by Quorate. Their state is unknown, so no decision is safe. */
export const hidden: RedisSituation = {
  reason: 'NodesNotAnswering',
  decide({ ring, pods, facts }) {
    if (ring.hidden === 0 && ring.anchor) return undefined;
    const silent = pods.filter(({ name }) => !facts.members[name]?.ok);
    const answers = silent.flatMap(({ name }) => facts.members[name] ?? []);
    const why = [...new Set(answers.flatMap((report) => (report.ok ? [] : report.error)))];
    return {
      message: [`waiting for a response from ${namesOf(silent) || 'any node'}`, ...why].join('; '),
      about: silent.map(({ name }) => name),
      requeueAfterMs: 1000,
    };
  },
};

export const allLost: RedisSituation = {
  reason: 'AllLost',
  decide({ notes, pods, claims }) {
    if (!notes?.formed || pods.length > 0 || claims.some(isKept)) return undefined;
    const evidence = 'all pods and PVCs of the cluster are gone';
    return {
      message: evidence,
      blocked: {
        rule: 'a cluster that held data is never automatically recreated empty',
        evidence,
        action: 'for an empty cluster, delete and recreate the resource',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/** Waits for Redis to fail over unreachable primaries, and blocks if it cannot. */
export const shardsDown: RedisSituation = {
  reason: 'ShardsDown',
  decide(world) {
    const { ring, notes } = world;
    if (!notes?.formed) return undefined;
    const down = shardsWithoutPrimary(ring);
    if (down.length === 0) return undefined;
    const names = down.map(({ primary }) => primary.name);
    const isAsked = isAccepted(world);
    const lost = lostShards(world).filter((shard) => !isAsked(shard));
    const stale = down.flatMap(({ replicas }) =>
      replicas.every(({ report }) => report?.isElectable === false) ? replicas : [],
    );
    const why = stale.length > 0 ? `; no failover, because ${namesOf(stale)} may have missed writes` : '';
    const message = `unreachable primaries: ${names.join(', ')} (of ${ring.shards.length})${why}`;
    const missing = down.filter(({ primary }) => !isAboutToReturn(primary, world.nowMs));
    const blocked =
      (lost.length > 0 && lostRule(world, lost)) ||
      (missing.length * 2 >= ring.shards.length && majorityRule(down)) ||
      down.map(candidateRule).find((rule) => rule !== undefined);
    return { message, about: names, requeueAfterMs: 1000, ...(blocked && { blocked }) };
  },
};

/** The primary is permanently lost, and no replica is eligible for failover. */
function candidateRule({ primary, replicas }: Shard): Blocked | undefined {
  const candidate = newestOf(replicas);
  // Do not wait for replicas that are permanently lost too.
  const left = replicas.filter((node) => node.report || canReturn(node));
  if (!candidate || canReturn(primary) || left.some(({ report }) => !report || report.isElectable))
    return undefined;
  return {
    rule: 'a replica that was disconnected before its primary failed is never promoted automatically',
    evidence: `${primary.name} is gone with its data, and ${namesOf(left)} may be stale or empty`,
    action: `check the replica's data, then promote it: ${takeover(candidate)}`,
  };
}

export const newestOf = (replicas: Node[]): Node | undefined =>
  replicas
    .filter(({ report }) => report)
    .sort((a, b) => (b.report?.offset ?? 0) - (a.report?.offset ?? 0))[0];

/** TAKEOVER skips the election, so the user must confirm that the primary is really gone. */
const takeover = ({ name }: Node): string => `kubectl exec ${name} -- redis-cli cluster failover takeover`;

function majorityRule(down: Shard[]): Blocked {
  const candidates = down.flatMap(({ replicas }) => newestOf(replicas) ?? []);
  const back =
    'restore the missing nodes (machines, volumes, network), and the cluster recovers automatically';
  return {
    rule: 'failover requires a majority of primaries to agree that a primary has failed',
    evidence: `${namesOf(down.map(({ primary }) => primary))} do not respond`,
    action: [
      back,
      ...(candidates.length > 0
        ? [`or, if they are definitely not running: ${candidates.map(takeover).join('; ')}`]
        : []),
    ].join('; '),
  };
}

/**
 * Right after a failover, a slot can have two owners or none until gossip converges. A decision on that view could move
 * slots from a shard that does not exist. A migration that raced with a change of config epochs can leave slots without
 * an owner for good, so those are claimed.
 */
export const disagreeing: RedisSituation = {
  reason: 'NodesDisagree',
  decide({ ring, notes }) {
    if (!notes?.formed || ring.isAgreed) return undefined;
    const waits = { message: 'waiting for all nodes to agree on slot ownership', requeueAfterMs: 200 };
    const nodes = ring.nodes.filter(isReachable);
    const [first] = nodes;
    if (!first || ring.free.length === 0 || nodes.length < ring.nodes.length) return waits;
    const why = `no node claims ${countOf(ring.free)} slots, from slot ${ring.free[0]?.[0]} on`;
    // More than one batch of a migration may be a shard whose data is gone.
    if (countOf(ring.free) > slotsAtOnce) {
      const fix = `kubectl exec -it ${first.name} -- redis-cli --cluster fix 127.0.0.1:${first.pod.tls?.members?.isOnly ? tlsPort : clientPort}`;
      return { ...waits, message: `${why}. If this lasts, check for lost keys, then run: ${fix}` };
    }
    return { ...waits, message: why, steps: [claimSlots(ring, why)] };
  },
};

/** Forgets nodes that can never return and hold no data, which includes any node during bootstrap. */
export const gone: RedisSituation = {
  reason: 'NodeGone',
  decide({ ring, notes }) {
    // A replica refuses to forget its primary, so it must be reassigned first.
    const isCopied = ({ id }: Node) => ring.nodes.some(({ of, report }) => report && of === id);
    const node = ring.nodes.find(
      (each) =>
        !each.report && !canReturn(each) && (!notes?.formed || countOf(each.slots) === 0) && !isCopied(each),
    );
    if (!node) return undefined;
    const why = `node ${node.name}: its pod and PVC are gone; removing it with CLUSTER FORGET`;
    return { message: why, steps: [forget(ring, node, why)], requeueAfterMs: 500 };
  },
};
