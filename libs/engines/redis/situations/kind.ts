import type { World as AnyWorld, Facts, Situation } from '../../../members/index.ts';
import { hasBegun } from '../../../members/state.ts';
import { forPrimary } from '../config.ts';
import type { RedisSaid } from '../facts.ts';
import type { RedisSpec } from '../resource.ts';
import { redisRules } from '../rules.ts';
import type { World } from '../topology.ts';

/** Whether this is a Redis Cluster, or one primary with its replicas: it stays what it began as. */

export function hasOnePrimary(spec: RedisSpec | undefined, { resource, members }: Facts<RedisSaid>): boolean {
  const notes = resource?.notes.state === 'recorded' ? resource.notes.notes : undefined;
  if (notes?.leader) return true;
  // A backup is dealt out over as many as it was to become at first.
  if (resource?.origin && notes?.formed === false && hasBegun(notes)) return notes.seeds === 1;
  // It has formed without one, and nobody has lost the notes since.
  if (notes?.formed && notes.seeds > 0) return false;
  const answer = Object.values(members).find(({ ok }) => ok);
  return answer?.ok ? answer.value.copy !== undefined : spec?.shards === 1;
}

/** The cluster as its spec asks for it, but for its kind: of that it has so many shards. */
export function inItsKind<Where extends AnyWorld<RedisSpec, RedisSaid>>(
  world: Where,
  present: number,
): Where & Pick<World, 'askedShards'> {
  const { spec, template } = world;
  const askedShards = spec.shards;
  if ((askedShards === 1) === (present === 1)) return { ...world, askedShards };
  const kept: RedisSpec = { ...spec, shards: present };
  const { version, config } = template;
  return {
    ...world,
    askedShards,
    spec: kept,
    template: {
      ...redisRules.template(kept),
      version,
      ...(config && { config: { ...config, text: present === 1 ? forPrimary(config.text) : config.text } }),
    },
  };
}

/** Last of all: whatever else happens to a cluster, it is looked after as what it is. */
export const kindKept: Situation<World> = {
  reason: 'ShardsRefused',
  decide({ spec, askedShards }) {
    const isOne = spec.shards === 1;
    if (isOne === (askedShards === 1)) return undefined;
    const evidence = `it runs as ${isOne ? 'one primary with replicas' : 'a Redis Cluster'}, and spec.shards is ${askedShards}`;
    return {
      message: evidence,
      blocked: {
        rule: 'one primary never becomes a Redis Cluster, nor a Redis Cluster one primary: their clients speak differently',
        evidence,
        action: `set spec.shards back to ${isOne ? '1' : 'what it was'}; for the other kind, create another resource and copy the keys`,
      },
      requeueAfterMs: 10_000,
    };
  },
};

/** Before it has formed, nobody needs it yet. */
export const kindKeptUnformed: Situation<World> = {
  reason: kindKept.reason,
  decide: (world) => (world.notes?.formed ? undefined : kindKept.decide(world)),
};
