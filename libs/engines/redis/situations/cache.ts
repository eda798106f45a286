import {
  type Blocked,
  deletions,
  ensureServices,
  originAnnotation,
  recordState,
} from '../../../sdk/internal/plan.ts';
import { cacheMembersIn } from '../state.ts';
import { assignSlots, forceTakeover } from '../steps/plan.ts';
import { canReturn, isCache, isReachable, type RedisSituation, shardsWithoutPrimary } from '../topology.ts';
import { newestOf } from './recovery.ts';

/**
 * `persistence: false`. A member lives as long as its pod, and its keys as long as its process. Keys that some member
 * still has are kept. Where a database would wait for a person to accept a loss, a cache goes on. See also
 * pod/cache.sh, and `withoutCandidate` in primary/situations/failover.ts.
 */

export const persistenceRefused: RedisSituation = {
  reason: 'PersistenceRefused',
  decide({ spec, pods, claims }) {
    const hasPvcs = claims.length > 0 || pods.some(({ claimName }) => claimName !== null);
    if (isCache(spec) ? !hasPvcs : hasPvcs || pods.length === 0) return undefined;
    const evidence = `the members have ${hasPvcs ? 'PVCs, but spec.persistence is false' : 'no PVCs, but spec.persistence is not false'}`;
    const blocked: Blocked = {
      rule: 'persistence is fixed when a cluster is created',
      evidence,
      action: 'revert spec.persistence. To change it, restore a backup into a new cluster',
    };
    return { message: evidence, blocked, refusesSpec: true, requeueAfterMs: 10_000 };
  },
};

export const cacheLost: RedisSituation = {
  reason: 'CacheLost',
  decide(world) {
    const { spec, notes, pods } = world;
    if (!isCache(spec) || !notes?.formed || pods.length > 0) return undefined;
    const { leader: _, ...kept } = notes;
    const why = 'all pods of the cache are gone with their keys: bootstrapping it again, empty';
    const steps = [
      // An open Service or a PDB would indicate a formed cluster.
      ...ensureServices(world, false),
      ...deletions({ type: 'budget', objects: world.budgets }, why),
      // The backup that it once began with is not restored again.
      recordState(world, { ...kept, formed: false, seeds: 0 }, why, { [originAnnotation]: null }),
    ];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

export const cacheMembersRecorded: RedisSituation = {
  reason: 'CacheMembersRecorded',
  decide(world) {
    const { spec, notes, pods } = world;
    const cacheMembers = pods.map(({ name }) => name).sort();
    if (!isCache(spec) || !notes?.formed || cacheMembersIn(notes).join() === cacheMembers.join())
      return undefined;
    // In an outage this is the message of Available, so it begins with what has happened.
    const gone = cacheMembersIn(notes).filter((name) => !cacheMembers.includes(name));
    const change = gone.length > 0 ? `no pod is left of ${gone.join(', ')}` : 'a member is new';
    const why = `${change}: recording the members, in case their pods lose their labels`;
    const recorded = { ...notes, cacheMembers };
    return { message: why, steps: [recordState(world, recorded, why)], requeueAfterMs: 100 };
  },
};

/** A primary's pod is gone, and Redis cannot elect a replica: too few primaries are left to vote, or none is eligible. */
export const cacheShardDown: RedisSituation = {
  reason: 'ShardsDown',
  decide({ spec, notes, ring }) {
    if (!isCache(spec) || !notes?.formed) return undefined;
    const down = shardsWithoutPrimary(ring);
    for (const { primary, replicas } of down) {
      const candidate = newestOf(replicas);
      const canElect =
        down.length * 2 < ring.shards.length && replicas.some(({ report }) => report?.isElectable);
      const isAwaited = [primary, ...replicas].some((node) => !node.report && canReturn(node));
      if (canElect || isAwaited || !candidate || !isReachable(candidate)) continue;
      const why = `promoting ${candidate.name} without an election, because primary ${primary.name} is gone`;
      return {
        message: why,
        about: [primary.name],
        steps: [forceTakeover(candidate, why)],
        requeueAfterMs: 500,
      };
    }
    return undefined;
  },
};

/** Only nodes are left that were created while the last ones with slots ended, and never met those. */
export const cacheWithoutSlots: RedisSituation = {
  reason: 'CacheLost',
  decide({ spec, notes, ring, pods }) {
    const { anchor, shards, free, nodes } = ring;
    const living = nodes.filter(isReachable);
    if (!isCache(spec) || !notes?.formed || shards.length > 0 || living.length < pods.length)
      return undefined;
    if (!anchor || anchor.of !== null) return undefined;
    const why = `all shards of the cache are gone with their keys: ${anchor.name} takes all slots`;
    return { message: why, steps: [assignSlots([anchor], [free], why)], requeueAfterMs: 500 };
  },
};
