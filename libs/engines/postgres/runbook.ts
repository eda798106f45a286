import { isDeepStrictEqual } from 'node:util';
import {
  claimMissing,
  correctingDown,
  giveRole,
  imageCorrected,
  opening,
  paused,
  planBy,
  podFinished,
  type Situation,
  specCorrected,
  takeRole,
  versionCorrected,
  versionProven,
} from '../../members/index.ts';
import { withStanding } from '../../members/objects/ensure.ts';
import { allLost } from '../../members/situations/bootstrap.ts';
import { certificateFirst } from '../../members/situations/certificates.ts';
import { passwordChanging, passwordMissing } from '../../members/situations/password.ts';
import { accessChanged } from '../../members/situations/users.ts';
import { partsOf } from '../../members/spec/versions.ts';
import { meanwhile } from '../../members/world.ts';
import { configText, loweredLimits, patience } from './config.ts';
import { nobodyEver, type PostgresSaid } from './facts.ts';
import { survives, switchover, whyIrreplaceable } from './nodes.ts';
import { formedLine } from './pod/files.ts';
import type { PostgresSpec } from './resource.ts';
import { postgresRules, roles } from './rules.ts';
import { forming, growing, notBegun, returning, settingsTaken } from './situations/bootstrap.ts';
import { goingBack, versionRefused } from './situations/downgrade.ts';
import { handingOver, leaderOutdated, takingOver } from './situations/failover.ts';
import { accountMissing, confirming, deposed, joining, unready } from './situations/replication.ts';
import { leaving, limitsKept, rolling } from './situations/rolling-update.ts';
import { withSlots } from './situations/slots.ts';
import {
  formerLeaving,
  givingLines,
  released,
  succeeding,
  successorOutdated,
  upgrading,
} from './situations/upgrade.ts';
import { statusOf } from './status.ts';
import { processOf } from './steps/plan.ts';
import { withTls } from './tls.ts';
import { copying, isLeading, serversOf, type World } from './topology.ts';

/** The runbook for a PostgreSQL primary and its replicas. Invariant: no acknowledged write is lost. */

const well: Situation<World> = {
  reason: 'Healthy',
  decide: ({ primary, replicas }) => ({
    message: `healthy: ${primary?.name} is primary, with ${replicas.length} streaming replicas`,
    requeueAfterMs: 10_000,
  }),
};

/** One member may be down if a replica could be promoted. A member without a pod is already down. */
const leastReady = (world: World): number =>
  Math.max(world.servers.length, world.template.members) -
  (isLeading(world.primary) && copying(world).length > 0 ? 1 : 0);

/** Keeps the role labels current in each of these situations. */
const kept = (situations: Situation<World>[]): Situation<World>[] =>
  situations.map(({ reason, decide }) => ({
    reason,
    decide(world) {
      const decided = decide(world);
      if (!decided) return decided;
      const { primary, replicas, pods, former } = world;
      // During a switchover, the primary's label may already have been removed.
      const { leader, successor } = world.notes ?? {};
      const isHandingOver = leader?.heir !== undefined || successor?.takingAtMs !== undefined;
      const steps =
        isLeading(primary) && primary.said.uncopied === undefined
          ? [
              ...takeRole({ ...world, pods: [...pods, ...former.pods] }, roles.primary, [primary.pod]),
              ...(isHandingOver ? [] : giveRole(roles.primary, primary.pod)),
              ...replicas.flatMap(({ pod, said }) =>
                pod && said?.isLinked ? giveRole(roles.replica, pod) : [],
              ),
            ]
          : [];
      const found = steps.length > 0 ? { ...decided, steps: [...steps, ...(decided.steps ?? [])] } : decided;
      return withStanding(world, isHandingOver ? found : withSlots(world, found), leastReady(world));
    },
  }));

/**
 * Failover comes before recreating missing members, because a pod can be rejected for hours. But a failover with
 * nothing left to do may be waiting for one of those members.
 */
const promoting = [handingOver, takingOver].map((first) =>
  meanwhile<World>(first, returning, settingsTaken, correctingDown),
);

const usersChanged = accessChanged<World>(({ primary }) =>
  isLeading(primary)
    ? { name: primary.name, access: primary.said.access, place: processOf(primary) }
    : undefined,
);

/** Pausing during an upgrade's switchover would leave writes blocked, so the switchover finishes first. */
const pausedWhole: Situation<World> = {
  reason: paused.reason,
  decide(world) {
    const rests = paused.decide(world);
    if (!rests) return undefined;
    const { primary } = world;
    const isFenced = isLeading(primary) && isDeepStrictEqual(primary.said.confirming, nobodyEver);
    const served = isFenced ? confirming.decide(world) : undefined;
    return released.decide(world) ?? succeeding.decide(world) ?? served ?? rests;
  },
};

const runbook: Situation<World>[] = [
  ...opening({ instead: { paused: pausedWhole }, after: { replacing: goingBack } }),
  certificateFirst,
  notBegun,
  passwordMissing,
  versionCorrected,
  imageCorrected,
  specCorrected,
  claimMissing,
  podFinished,
  forming,
  ...kept([
    allLost,
    released,
    formerLeaving,
    succeeding,
    leaderOutdated,
    ...promoting,
    accountMissing,
    deposed,
    joining,
    confirming,
    switchover,
    returning,
    correctingDown,
    versionProven,
    growing,
    leaving,
    settingsTaken,
    passwordChanging,
    usersChanged,
    successorOutdated,
    unready,
    rolling,
    upgrading,
    versionRefused,
    limitsKept,
    well,
  ]),
];

/** Config lines that add to or override spec.config. The last line for a setting wins. */
function withOwnLines(world: Omit<World, 'keptLimits'>): Pick<World, 'template' | 'keptLimits'> {
  const { template, notes, pods, claims, servers } = world;
  const { config } = template;
  if (!config) return { template, keptLimits: [] };
  const running = servers.length > 1 ? pods.map((pod) => pod.config ?? '') : [];
  const keptLimits = loweredLimits(config.text, running);
  const sizes = [template.claim?.resources?.requests?.storage, ...claims.map(({ size }) => size)];
  const lines = [
    ...(notes?.formed ? [formedLine] : []),
    ...keptLimits,
    ...givingLines(
      world,
      sizes.filter((size) => typeof size === 'string'),
    ),
  ].map((line) => `${line}\n`);
  // spec.config can override this.
  const patient = template.backup?.continuous
    ? configText(patience(sizes.filter((size) => typeof size === 'string')))
    : '';
  return {
    template: { ...template, config: { ...config, text: [patient, config.text, ...lines].join('') } },
    keptLimits,
  };
}

export const plan = planBy<PostgresSpec, PostgresSaid, World>({
  rules: postgresRules,
  see(seen) {
    const world = withTls(seen);
    const { wantedVersion, template } = world;
    const isReadable = partsOf(wantedVersion).major === partsOf(template.version).major;
    const found = {
      ...world,
      ...serversOf(world),
      askedVersion: wantedVersion,
      wantedVersion: isReadable ? wantedVersion : template.version,
    };
    return { ...found, ...withOwnLines(found) };
  },
  runbook,
  status: statusOf,
  survives,
  whyIrreplaceable,
});
