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
 * How one primary with its replicas is operated. They elect nobody: who leads, who copies it and who takes over from it is
 * decided here. No write that a replica has confirmed (`WAIT 1`) is ever lost.
 */

const well: Situation<World> = {
  reason: 'Healthy',
  decide: ({ primary, replicas }) => ({
    message: `all well: ${primary?.name} leads, and ${replicas.length} replicas copy it`,
    requeueAfterMs: 10_000,
  }),
};

/** Clients find the primary by its label, as soon as it leads. */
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
 * Who takes over is decided before anything is done for servers that are away: a pod may be refused for hours. But where all else
 * is done, one of them may be what is waited for.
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

/** Decides what to do for one primary with its replicas. Pure. */
export const plan = planBy<RedisSpec, RedisSaid, World>({
  rules: redisRules,
  see: (world) => ({ ...withTls(inItsKind(world, 1)), ...groupOf(world) }),
  runbook,
  status: statusOf,
  survives,
  whyIrreplaceable,
});
