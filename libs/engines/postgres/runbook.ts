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

/** How one primary of PostgreSQL is operated, with its replicas. No write that was confirmed is ever lost. */

const well: Situation<World> = {
  reason: 'Healthy',
  decide: ({ primary, replicas }) => ({
    message: `all well: ${primary?.name} leads, and ${replicas.length} replicas copy it`,
    requeueAfterMs: 10_000,
  }),
};

/** One member may be away, where a replica could take over. One without a pod is away already. */
const leastReady = (world: World): number =>
  Math.max(world.servers.length, world.template.members) -
  (isLeading(world.primary) && copying(world).length > 0 ? 1 : 0);

/** Clients find each member by what it is, as soon as it is that. */
const kept = (situations: Situation<World>[]): Situation<World>[] =>
  situations.map(({ reason, decide }) => ({
    reason,
    decide(world) {
      const decided = decide(world);
      if (!decided) return decided;
      const { primary, replicas, pods, former } = world;
      // While it hands over, clients may have been turned away from it already.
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
 * Who takes over is decided before anything is done for members that are away: a pod may be refused for hours. But where all else
 * is done, one of them may be what is waited for.
 */
const promoting = [handingOver, takingOver].map((first) =>
  meanwhile<World>(first, returning, settingsTaken, correctingDown),
);

const usersChanged = accessChanged<World>(({ primary }) =>
  isLeading(primary)
    ? { name: primary.name, access: primary.said.access, place: processOf(primary) }
    : undefined,
);

/** Whoever pauses it while a successor takes over would leave it without writes. So that comes to its end first. */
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

/** What members are told beside the settings that the spec asks for, or in their place: the last line of a name counts. */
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
  // The spec may say otherwise.
  const patient = template.backup?.continuous
    ? configText(patience(sizes.filter((size) => typeof size === 'string')))
    : '';
  return {
    template: { ...template, config: { ...config, text: [patient, config.text, ...lines].join('') } },
    keptLimits,
  };
}

/** Decides what to do for a cluster of PostgreSQL. Pure. */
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
