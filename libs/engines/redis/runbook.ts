import {
  claimMissing,
  imageCorrected,
  opening,
  planBy,
  podFinished,
  specCorrected,
  versionCorrected,
} from '../../members/index.ts';
import { certificateFirst } from '../../members/situations/certificates.ts';
import { configTaken } from '../../members/situations/config.ts';
import { passwordChanging, passwordMissing } from '../../members/situations/password.ts';
import { kept } from './ensure.ts';
import type { RedisSaid } from './facts.ts';
import { survives, switchover, whyIrreplaceable } from './nodes.ts';
import { leastShards, type RedisSpec } from './resource.ts';
import { redisRules } from './rules.ts';
import { accountChanged } from './situations/account.ts';
import { apart, forming, notBegun, podsMissing } from './situations/bootstrap.ts';
import { inItsKind, kindKept, kindKeptUnformed } from './situations/kind.ts';
import { lossAccepted, lossSettled } from './situations/lost-shards.ts';
import { pairsRepaired, primariesSpread, replicaMoved } from './situations/pairing.ts';
import { allLost, disagreeing, gone, hidden, shardsDown } from './situations/recovery.ts';
import {
  correcting,
  refused,
  rolling,
  stranded,
  unready,
  versionProven,
} from './situations/rolling-update.ts';
import { growing, joining, leaving, misled, moveBegun, moving } from './situations/shards.ts';
import { statusOf } from './status.ts';
import { announced, turned, turning, withTls } from './tls.ts';
import { type RedisSituation, ringOf, type World } from './topology.ts';

/**
 * The runbook for Redis Cluster. Redis handles failover itself. Quorate decides membership, slot assignment, replica
 * placement and restart order.
 */

const well: RedisSituation = {
  reason: 'Healthy',
  decide: ({ ring }) => ({
    message: `healthy: ${ring.shards.length} shards serve all slots, ${ring.nodes.length} nodes`,
    requeueAfterMs: 10_000,
  }),
};

const runbook: RedisSituation[] = [
  ...opening({ after: { notesOutdated: kindKeptUnformed } }),
  certificateFirst,
  notBegun,
  passwordMissing,
  accountChanged,
  versionCorrected,
  imageCorrected,
  specCorrected,
  claimMissing,
  ...kept([
    turning,
    podFinished,
    podsMissing,
    correcting,
    allLost,
    apart,
    hidden,
    lossAccepted,
    shardsDown,
    disagreeing,
    lossSettled,
    misled,
    joining,
    moveBegun,
    gone,
    versionProven,
    forming,
    switchover,
    growing,
    moving,
    replicaMoved,
    leaving,
    configTaken,
    passwordChanging,
    stranded,
    unready,
    turned,
    rolling,
    refused,
    kindKept,
    announced,
    pairsRepaired,
    primariesSpread,
    well,
  ]),
];

export const plan = planBy<RedisSpec, RedisSaid, World>({
  rules: redisRules,
  see(world) {
    const ring = ringOf(world);
    return { ...withTls(inItsKind(world, Math.max(leastShards, ring.shards.length))), ring };
  },
  runbook,
  status: statusOf,
  survives,
  whyIrreplaceable,
});
