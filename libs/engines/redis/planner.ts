import { failoverTolerance } from '../../members/facts/serving.ts';
import { plannerFor } from '../../members/index.ts';
import { owned } from '../../members/world.ts';
import type { FaultTolerance, ReplicationLink } from '../../reconciler/contract.ts';
import type { RedisFacts } from './facts.ts';
import { plan as planPrimary } from './primary/runbook.ts';
import { groupOf } from './primary/topology.ts';
import { redisRules } from './rules.ts';
import { plan as planCluster } from './runbook.ts';
import { hasOnePrimary } from './situations/kind.ts';
import { type Node, ringOf, type Shard } from './topology.ts';

function shardsOf(facts: RedisFacts): Shard[] {
  const { namespace, name, resource } = facts;
  if (!resource) return [];
  const { uid } = resource;
  const seen = {
    facts,
    cluster: { namespace, name, uid },
    pods: owned(facts.pods, uid),
    claims: owned(facts.claims, uid),
  };
  return (hasOnePrimary(undefined, facts) ? groupOf(seen).ring : ringOf(seen)).shards;
}

/** The replica reports the link status, and the primary reports the lag. */
function lagOf({ report, pod }: Node, { primary, replicas }: Shard): ReplicationLink {
  if (report?.isLinked === false) return { lag: 'cut off' };
  const behind = primary.report?.behind?.[pod?.ip ?? ''];
  if (behind) return { lag: 'behind', behind };
  // In cluster mode the primary lists replicas by source address. Behind a proxy, the lagging one cannot be identified.
  const late = Object.keys(primary.report?.behind ?? {});
  const areKnown = late.every((ip) => replicas.some((each) => each.pod?.ip === ip));
  return report && primary.report && areKnown ? { lag: 'in step' } : {};
}

/** Replication links, grouped by shard. */
function ties(facts: RedisFacts): Record<string, ReplicationLink> {
  const shards = shardsOf(facts);
  const tied = shards.flatMap(({ primary, replicas }, index): [string, ReplicationLink][] => {
    const group = shards.length > 1 ? `shard ${index + 1}` : undefined;
    const following = replicas.map((replica): [string, ReplicationLink] => [
      replica.name,
      { group, follows: primary.name, ...lagOf(replica, { primary, replicas }) },
    ]);
    return [[primary.name, { group }], ...following];
  });
  return Object.fromEntries(tied);
}

/** The fault tolerance of the weakest shard. Each shard needs one member with its keys. */
function margin(facts: RedisFacts): FaultTolerance | undefined {
  const margins = shardsOf(facts).map(({ primary, replicas }): FaultTolerance => {
    const nodes = [primary, ...replicas];
    const serving = nodes.filter(
      ({ report, of }) => report !== undefined && (of === null || report.isLinked),
    );
    const away = nodes.filter((node) => !serving.includes(node)).map((node) => node.name);
    return { serving: serving.length, of: nodes.length, needed: 1, away };
  });
  const [least] = margins.sort((a, b) => a.serving - b.serving);
  if (!least || !hasOnePrimary(undefined, facts)) return least;
  // Any replica may hold the only copy of a write. See primary/situations/failover.ts.
  return failoverTolerance(least, facts, ({ followers, history }) =>
    history === undefined ? undefined : Object.keys(followers).length,
  );
}

const plan: typeof planCluster = (spec, facts, nowMs) =>
  (hasOnePrimary(spec, facts) ? planPrimary : planCluster)(spec, facts, nowMs);

export const planner = { ...plannerFor(redisRules, 13, plan), margin, ties };
