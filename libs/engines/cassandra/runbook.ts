import { neededOf } from '../../members/facts/serving.ts';
import {
  bootstrapping,
  ensuringObjects,
  imageCorrected,
  opening,
  planBy,
  podFinished,
  pvcMissing,
  rollingUpdate,
  type Situation,
  specCorrected,
  versionCorrected,
  versionProven,
  waiting,
} from '../../members/index.ts';
import { planned } from '../../members/maintenance/hold.ts';
import { notBootstrappedWith } from '../../members/situations/bootstrap.ts';
import { certificateFirst } from '../../members/situations/certificates.ts';
import { configCorrected, configReloaded } from '../../members/situations/config.ts';
import { groupsChanged } from '../../members/situations/groups.ts';
import { passwordChanging, passwordMissing } from '../../members/situations/password.ts';
import { diskGone } from '../../members/situations/pod-repair.ts';
import { loaderLeft, loadingInto } from '../../members/situations/restore.ts';
import { awaitingClients } from '../../members/situations/tls.ts';
import { statusOf } from '../../members/status/status.ts';
import { wantedNames } from '../../members/world.ts';
import type { CassandraMemberStatus } from './facts.ts';
import { survives, whyIrreplaceable, whyUnsettled } from './nodes.ts';
import type { CassandraSpec } from './resource.ts';
import { cassandraRules } from './rules.ts';
import { cleaningUp } from './situations/cleanups.ts';
import {
  allLost,
  correcting,
  joinerHeldUp,
  removingDeadNode,
  replacingDeadNode,
  returning,
} from './situations/recovery.ts';
import { healthyUntilRepair, repaired, repairing } from './situations/repairs.ts';
import { joining, leaving, left, ringNoted, scalingOut } from './situations/scaling.ts';
import { passwordSet, securingSuperuser, usersChanged } from './situations/users.ts';
import { withTls } from './tls.ts';
import { numbersIn, ringOf, type World } from './topology.ts';

/** The Cassandra runbook. The ring changes by one member at a time, and never while another is down. */

const runbook: Situation<World>[] = [
  ...opening(),
  groupsChanged('spec.racks'),
  certificateFirst,
  // Members join one at a time. A restore starts once all have joined.
  notBootstrappedWith<World>(
    () => 1,
    ({ resource }) => (resource.origin ? { loading: true } : {}),
  ),
  passwordMissing,
  versionCorrected,
  imageCorrected,
  specCorrected,
  configCorrected,
  diskGone,
  pvcMissing,
  podFinished,
  securingSuperuser,
  bootstrapping,
  loaderLeft,
  ...ensuringObjects([
    returning,
    allLost,
    ringNoted,
    left,
    joinerHeldUp,
    replacingDeadNode,
    correcting,
    joining,
    waiting,
    passwordSet,
    configReloaded,
    passwordChanging,
    usersChanged,
    versionProven,
    removingDeadNode,
    scalingOut,
    rollingUpdate,
    loadingInto(numbersIn),
    cleaningUp,
    planned(leaving),
    awaitingClients,
    repairing,
    healthyUntilRepair,
  ]),
];

/** The `Scaling` condition reports their progress. */
const moving = [joining, cleaningUp, left, removingDeadNode].map(({ reason }) => reason);

/** QUORUM at the usual replication factor of 3. */
const usualQuorum = 2;

export const plan = planBy<CassandraSpec, CassandraMemberStatus, World>({
  rules: cassandraRules,
  survives,
  whyIrreplaceable,
  whyUnsettled,
  see: (world) => ({ ...withTls(world), ring: ringOf(world) }),
  runbook,
  status: (world, reason, decided) => {
    const { rules, template, notes } = world;
    const least = Math.min(template.members, usualQuorum);
    // Count existing members: a scale-out can take hours while all of them are available.
    const needed = () => Math.max(least, neededOf(rules, wantedNames(world).length));
    const formed = !notes?.loading && Object.keys(notes?.places ?? {}).length >= least;
    const status = statusOf({ ...world, rules: { ...rules, needed } }, reason, decided, {
      formed,
      ...(notes?.loading && { serves: false }),
      isMoving: moving.includes(reason),
    });
    return { ...status, conditions: [...status.conditions, ...repaired(world)] };
  },
});
