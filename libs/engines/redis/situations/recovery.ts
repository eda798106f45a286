import { isKept } from '../../../members/index.ts';
import type { Blocked } from '../../../reconciler/blocked.ts';
import { countOf } from '../facts.ts';
import { forget } from '../steps/plan.ts';
import {
  hasReturned,
  type Node,
  namesOf,
  type RedisSituation,
  type Shard,
  shardsWithoutPrimary,
} from '../topology.ts';
import { isAccepted, lostRule, lostShards } from './lost-shards.ts';

/** Nodes and shards that are gone, for a while or for good. */

/** Some are reached by others and do not answer us: what they have is not known, so nothing is decided about anybody. */
export const hidden: RedisSituation = {
  reason: 'NodesNotAnswering',
  decide({ ring, pods, facts }) {
    if (ring.hidden === 0 && ring.anchor) return undefined;
    const silent = pods.filter(({ name }) => !facts.members[name]?.ok);
    const answers = silent.flatMap(({ name }) => facts.members[name] ?? []);
    const why = [...new Set(answers.flatMap((said) => (said.ok ? [] : said.error)))];
    return {
      message: [`waiting for the answer of ${namesOf(silent) || 'any node'}`, ...why].join('; '),
      about: silent.map(({ name }) => name),
      requeueAfterMs: 1000,
    };
  },
};

/** Nothing is left that had any key. */
export const allLost: RedisSituation = {
  reason: 'AllLost',
  decide({ notes, pods, claims }) {
    if (!notes?.formed || pods.length > 0 || claims.some(isKept)) return undefined;
    const evidence = 'every pod and every claim of its nodes is gone';
    return {
      message: evidence,
      blocked: {
        rule: 'a cluster that had keys never begins again without them by itself',
        evidence,
        action: 'delete the resource and create it again for an empty cluster',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/** Primaries that are gone with their keys: their replicas are elected, or there is none. */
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
    const message = `${names.join(', ')}: primaries that do not answer, of ${ring.shards.length}`;
    const blocked =
      (lost.length > 0 && lostRule(world, lost)) ||
      (down.length * 2 >= ring.shards.length && majorityRule(down)) ||
      down.map(heirRule).find((rule) => rule !== undefined);
    return { message, about: names, requeueAfterMs: 1000, ...(blocked && { blocked }) };
  },
};

/** Where the primary never comes back, and no replica would be elected. */
function heirRule({ primary, replicas }: Shard): Blocked | undefined {
  const heir = newestOf(replicas);
  // One that is gone for good, too, is not waited for.
  const left = replicas.filter((node) => node.said || hasReturned(node));
  if (!heir || hasReturned(primary) || left.some(({ said }) => !said || said.isElectable)) return undefined;
  return {
    rule: 'a replica that was not with its primary to the end takes over only when a person says so',
    evidence: `${primary.name} is gone with its data, and ${namesOf(left)} may have older keys, or none`,
    action: `look what it has, and let it take over: ${takeover(heir)}`,
  };
}

/** The one that has most of what its primary had. */
const newestOf = (replicas: Node[]): Node | undefined =>
  replicas.filter(({ said }) => said).sort((a, b) => (b.said?.offset ?? 0) - (a.said?.offset ?? 0))[0];

/** It asks nobody, so only a person knows whether the primary is really gone. */
const takeover = ({ name }: Node): string => `kubectl exec ${name} -- redis-cli cluster failover takeover`;

function majorityRule(down: Shard[]): Blocked {
  const heirs = down.flatMap(({ replicas }) => newestOf(replicas) ?? []);
  const back =
    'bring the missing nodes back (their machines, volumes, network), and the cluster heals by itself';
  return {
    rule: 'a replica takes over only when a majority of the primaries agrees that its primary is gone',
    evidence: `${namesOf(down.map(({ primary }) => primary))} do not answer`,
    action: [
      back,
      ...(heirs.length > 0 ? [`or, if they run nowhere any more: ${heirs.map(takeover).join('; ')}`] : []),
    ].join('; '),
  };
}

/**
 * Right after a failover two nodes may claim the same slots, or none does, as not all have heard of it. What is decided then
 * is decided about a cluster that does not exist: slots would be taken from a shard that there is not.
 */
export const disagreeing: RedisSituation = {
  reason: 'NodesDisagree',
  decide: ({ ring, notes }) =>
    notes?.formed && !ring.isAgreed
      ? { message: 'waiting until all nodes agree whose each slot is', requeueAfterMs: 200 }
      : undefined,
};

/** Nodes that can never return, and have nothing, as before the cluster has formed: all others forget them at once. */
export const gone: RedisSituation = {
  reason: 'NodeGone',
  decide({ ring, notes }) {
    // Whoever copies it would not forget it, and finds another primary first.
    const isCopied = ({ id }: Node) => ring.nodes.some(({ of, said }) => said && of === id);
    const node = ring.nodes.find(
      (each) =>
        !each.said && !hasReturned(each) && (!notes?.formed || countOf(each.slots) === 0) && !isCopied(each),
    );
    if (!node) return undefined;
    const why = `node ${node.name}: its pod is gone and no claim keeps its data, so all others forget it`;
    return { message: why, steps: [forget(ring, node, why)], requeueAfterMs: 500 };
  },
};
