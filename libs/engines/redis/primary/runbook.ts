import {
  claimMissing,
  giveRole,
  imageCorrected,
  opening,
  planBy,
  podFinished,
  type Situation,
  specCorrected,
  takeRole,
  versionCorrected,
} from '../../../members/index.ts';
import { certificateFirst } from '../../../members/situations/certificates.ts';
import { configTaken } from '../../../members/situations/config.ts';
import { passwordChanging, passwordMissing } from '../../../members/situations/password.ts';
import { meanwhile } from '../../../members/world.ts';
import { kept } from '../ensure.ts';
import type { RedisSaid } from '../facts.ts';
import { whyIrreplaceable } from '../nodes.ts';
import type { RedisSpec } from '../resource.ts';
import { redisRules } from '../rules.ts';
import { accountChanged } from '../situations/account.ts';
import { notBegun, podsMissing } from '../situations/bootstrap.ts';
import { inItsKind, kindKept, kindKeptUnformed } from '../situations/kind.ts';
import { allLost } from '../situations/recovery.ts';
import { correcting, refused, stranded, unready, versionProven } from '../situations/rolling-update.ts';
import { growing } from '../situations/shards.ts';
import { statusOf } from '../status.ts';
import { announced, turned, turning, withTls } from '../tls.ts';
import { survives, switchover } from './nodes.ts';
import { formed, forming, leaderOutdated, primaryLost } from './situations/failover.ts';
import { accompanied, alone, joining, leaving } from './situations/replication.ts';
import { rolling } from './situations/rolling-update.ts';
import { primaryRole } from './steps/plan.ts';
import { groupOf, isLeading, type World } from './topology.ts';

/**
 * The runbook for single-primary mode. Redis holds no election here, so Quorate chooses the primary, attaches replicas
 * and fails over. A write acknowledged by a replica (`WAIT 1`) is never lost.
 */

const well: Situation<World> = {
  reason: 'Healthy',
  decide: ({ primary, replicas }) => ({
    message: `healthy: ${primary?.name} is primary, with ${replicas.length} replica(s)`,
    requeueAfterMs: 10_000,
  }),
};

/** Labels the primary as soon as it is promoted, so that clients find it. */
const found = (situations: Situation<World>[]): Situation<World>[] =>
  situations.map(({ reason, decide }) => ({
    reason,
    decide(world) {
      const decided = decide(world);
      const { primary } = world;
      if (!decided || !world.notes?.formed || !isLeading(primary)) return decided;
      const { pod } = primary;
      const steps = [...takeRole(world, primaryRole, [pod]), ...giveRole(primaryRole, pod)];
      return steps.length === 0 ? decided : { ...decided, steps: [...steps, ...(decided.steps ?? [])] };
    },
  }));

/**
 * Failover comes before repairing members, because pod creation can be rejected for hours. Repairs still run while the
 * failover waits, because it may be waiting for one of those members.
 */
const takingOver = meanwhile<World>(primaryLost, podsMissing, correcting);

const runbook: Situation<World>[] = [
  ...opening({ after: { notesOutdated: kindKeptUnformed } }),
  certificateFirst,
  notBegun,
  passwordMissing,
  accountChanged,
  versionCorrected,
  imageCorrected,
  specCorrected,
  claimMissing,
  ...kept([turning, podFinished, allLost, leaderOutdated, takingOver]),
  ...kept(
    found([
      joining,
      alone,
      accompanied,
      podsMissing,
      correcting,
      forming,
      formed,
      switchover,
      versionProven,
      growing,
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
      well,
    ]),
  ),
];

export const plan = planBy<RedisSpec, RedisSaid, World>({
  rules: redisRules,
  see: (world) => ({ ...withTls(inItsKind(world, 1)), ...groupOf(world) }),
  runbook,
  status: statusOf,
  survives,
  whyIrreplaceable,
});
