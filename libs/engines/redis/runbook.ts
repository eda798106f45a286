import {
  imageCorrected,
  opening,
  planBy,
  podFinished,
  pvcMissing,
  specCorrected,
  versionCorrected,
} from '../../members/index.ts';
import { planned } from '../../members/maintenance/hold.ts';
import { certificateFirst } from '../../members/situations/certificates.ts';
import { configReloaded } from '../../members/situations/config.ts';
import { passwordChanging, passwordMissing } from '../../members/situations/password.ts';
import { withEnsured } from './ensure.ts';
import type { RedisMemberStatus } from './facts.ts';
import { survives, switchover, whyIrreplaceable } from './nodes.ts';
import { minShards, type RedisSpec } from './resource.ts';
import { redisRules } from './rules.ts';
import { accountChanged } from './situations/account.ts';
import { apart, bootstrapping, notBootstrapped, podsMissing } from './situations/bootstrap.ts';
import { modeChangeRefused, modeChangeRefusedAtBootstrap, withCurrentMode } from './situations/kind.ts';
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
import {
  joining,
  leaving,
  migrationInterrupted,
  moving,
  scalingOut,
  stalePrimaryAddress,
} from './situations/shards.ts';
import { statusOf } from './status.ts';
import { awaitingClients, tlsSwitchResumed, tlsSwitchStarted, withTls } from './tls.ts';
import { type RedisSituation, ringOf, type World } from './topology.ts';

/**
 * The runbook for Redis Cluster. Redis handles failover itself. Quorate decides membership, slot assignment, replica
 * placement and restart order.
 */

const healthy: RedisSituation = {
  reason: 'Healthy',
  decide: ({ ring }) => ({
    message: `${ring.shards.length} shards serve all slots, ${ring.nodes.length} nodes`,
    requeueAfterMs: 10_000,
  }),
};

const runbook: RedisSituation[] = [
  ...opening({ after: { notesOutdated: modeChangeRefusedAtBootstrap } }),
  certificateFirst,
  notBootstrapped,
  passwordMissing,
  accountChanged,
  versionCorrected,
  imageCorrected,
  specCorrected,
  pvcMissing,
  ...withEnsured([
    tlsSwitchResumed,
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
    stalePrimaryAddress,
    joining,
    migrationInterrupted,
    gone,
    versionProven,
    bootstrapping,
    switchover,
    scalingOut,
    planned(moving),
    replicaMoved,
    leaving,
    configReloaded,
    passwordChanging,
    stranded,
    unready,
    planned(tlsSwitchStarted),
    rolling,
    refused,
    modeChangeRefused,
    planned(awaitingClients),
    pairsRepaired,
    primariesSpread,
    healthy,
  ]),
];

export const plan = planBy<RedisSpec, RedisMemberStatus, World>({
  rules: redisRules,
  see(world) {
    const ring = ringOf(world);
    return { ...withTls(withCurrentMode(world, Math.max(minShards, ring.shards.length))), ring };
  },
  runbook,
  status: statusOf,
  survives,
  whyIrreplaceable,
});
