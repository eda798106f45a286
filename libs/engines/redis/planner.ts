import { observationOf, plannerFor, type ReplicationLink } from '../../sdk/internal/plan.ts';
import type { RedisFacts } from './facts.ts';
import { plan as planPrimary } from './primary/runbook.ts';
import { groupOf, hasOnePrimary } from './primary/topology.ts';
import { redisRules } from './rules.ts';
import { plan as planCluster } from './runbook.ts';
import { type Node, ringOf, type Shard } from './topology.ts';

function shardsOf(facts: RedisFacts): Shard[] {
  const seen = observationOf(redisRules, facts);
  if (!seen) return [];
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

const plan: typeof planCluster = (spec, facts, nowMs, onTrace) =>
  (hasOnePrimary(spec, facts) ? planPrimary : planCluster)(spec, facts, nowMs, onTrace);

export const planner = { ...plannerFor(redisRules, 18, plan), ties };
