import { marginWithHeirs } from '../../members/facts/serving.ts';
import { plannerFor } from '../../members/index.ts';
import { owned } from '../../members/world.ts';
import type { Margin, Tie } from '../../reconciler/contract.ts';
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

/** A replica says whether it hears its primary, and that one how much it lacks. */
function lagOf({ said, pod }: Node, { primary, replicas }: Shard): Tie {
  if (said?.isLinked === false) return { lag: 'cut off' };
  const behind = primary.said?.behind?.[pod?.ip ?? ''];
  if (behind) return { lag: 'behind', behind };
  // In a Redis Cluster it knows a replica by where that comes from. Behind a proxy, the one that is late may be any.
  const late = Object.keys(primary.said?.behind ?? {});
  const areKnown = late.every((ip) => replicas.some((each) => each.pod?.ip === ip));
  return said && primary.said && areKnown ? { lag: 'in step' } : {};
}

/** Each shard is a group, in which replicas follow the primary. Pure. */
function ties(facts: RedisFacts): Record<string, Tie> {
  const shards = shardsOf(facts);
  const tied = shards.flatMap(({ primary, replicas }, index): [string, Tie][] => {
    const group = shards.length > 1 ? `shard ${index + 1}` : undefined;
    const following = replicas.map((replica): [string, Tie] => [
      replica.name,
      { group, follows: primary.name, ...lagOf(replica, { primary, replicas }) },
    ]);
    return [[primary.name, { group }], ...following];
  });
  return Object.fromEntries(tied);
}

/** How many more may be lost of the shard that has the fewest to spare: one of each must have its keys. Pure. */
function margin(facts: RedisFacts): Margin | undefined {
  const margins = shardsOf(facts).map(({ primary, replicas }): Margin => {
    const nodes = [primary, ...replicas];
    const serving = nodes.filter(({ said, of }) => said !== undefined && (of === null || said.isLinked));
    const away = nodes.filter((node) => !serving.includes(node)).map((node) => node.name);
    return { serving: serving.length, of: nodes.length, needed: 1, away };
  });
  const [least] = margins.sort((a, b) => a.serving - b.serving);
  if (!least || !hasOnePrimary(undefined, facts)) return least;
  // Any of its followers may be the only one that has a write, see primary/situations/leading.ts.
  return marginWithHeirs(least, facts, ({ followers, history }) =>
    history === undefined ? undefined : Object.keys(followers).length,
  );
}

/** Two databases in one: a Redis Cluster (runbook.ts), or one primary with its replicas (primary/runbook.ts). */
const plan: typeof planCluster = (spec, facts, nowMs) =>
  (hasOnePrimary(spec, facts) ? planPrimary : planCluster)(spec, facts, nowMs);

export const planner = { ...plannerFor(redisRules, 7, plan), margin, ties };
