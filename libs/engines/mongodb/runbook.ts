import {
  claimMissing,
  correctingDown,
  imageCorrected,
  opening,
  planBy,
  podFinished,
  returning,
  type Situation,
  specCorrected,
  standing,
  versionCorrected,
  versionProven,
  waiting,
} from '../../members/index.ts';
import { toldWhoVotes } from '../../members/scripts/voters.ts';
import { certificateFirst } from '../../members/situations/certificates.ts';
import { configCorrected, configTaken } from '../../members/situations/config.ts';
import { passwordChanging, passwordMissing } from '../../members/situations/password.ts';
import { notesOutdated } from '../../members/situations/state.ts';
import { accessChanged } from '../../members/situations/users.ts';
import type { MongodbSaid } from './facts.ts';
import { survives, switchover, whyIrreplaceable } from './nodes.ts';
import type { MongodbSpec } from './resource.ts';
import { mongodbRules } from './rules.ts';
import { forming, notBegun } from './situations/bootstrap.ts';
import {
  allApart,
  electing,
  growing,
  joining,
  leaving,
  majorityLost,
  memberGone,
  passwordSet,
  staleReplaced,
  votersNoted,
  voting,
} from './situations/membership.ts';
import { featuresBetween, featuresChanged, rolling, versionRefused } from './situations/rolling-update.ts';
import { statusOf } from './status.ts';
import { placeOf } from './steps/plan.ts';
import { withTls } from './tls.ts';
import { namesIn, see, type World } from './topology.ts';

/**
 * How a replica set of MongoDB is operated. Its members elect who leads; who belongs to it is decided here. No write is ever lost
 * that was confirmed by most of them, as all are unless a client asks for less.
 */

const well: Situation<World> = {
  reason: 'Healthy',
  decide: ({ primary, members }) => ({
    message: `all well: ${primary?.name} leads ${members.length} members`,
    requeueAfterMs: 10_000,
  }),
};

/** A member that has been in use gets no empty volume under its name. */
const claimOfNewcomerMissing: Situation<World> = {
  reason: claimMissing.reason,
  decide: (world) => (world.notes?.formed ? undefined : claimMissing.decide(world)),
};

/**
 * The first member may have begun in a pod that is gone, and no older version reads its data. Its next pod runs the version of
 * before, unless that image cannot be pulled.
 */
const versionOfFirstCorrected: Situation<World> = {
  reason: versionCorrected.reason,
  decide: (world) =>
    world.pods.some(({ hasRun, hindrance }) => hasRun || hindrance?.reason === 'ImagePull')
      ? versionCorrected.decide(world)
      : undefined,
};

const usersChanged = accessChanged<World>(({ primary }) => {
  const { access } = primary?.said ?? {};
  return primary && access && { name: primary.name, access, place: placeOf(primary) };
});

const runbook: Situation<World>[] = [
  ...opening({
    instead: {
      notesOutdated: notesOutdated<World>(({ set }) =>
        namesIn(set).length > 1 ? `its members are ${namesIn(set).join(', ')}` : undefined,
      ),
    },
  }),
  certificateFirst,
  notBegun,
  passwordMissing,
  versionOfFirstCorrected,
  imageCorrected,
  specCorrected,
  configCorrected,
  claimOfNewcomerMissing,
  podFinished,
  allApart,
  forming,
  ...standing([
    returning,
    majorityLost,
    electing,
    memberGone,
    passwordSet,
    correctingDown,
    versionProven,
    votersNoted,
    switchover,
    voting,
    staleReplaced,
    leaving,
    growing,
    joining,
    waiting,
    configTaken,
    passwordChanging,
    usersChanged,
    rolling,
    featuresBetween,
    featuresChanged,
    versionRefused,
    well,
  ]),
];

/** Decides what to do for a replica set. Pure. */
export const plan = planBy<MongodbSpec, MongodbSaid, World>({
  rules: mongodbRules,
  see: (world) => see(toldWhoVotes(withTls(world))),
  runbook,
  status: statusOf,
  survives,
  whyIrreplaceable,
});
