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
 * The MongoDB runbook. The members elect the primary, and Quorate manages membership. A majority-acknowledged write is
 * never lost, and majority is the default write concern.
 */

const well: Situation<World> = {
  reason: 'Healthy',
  decide: ({ primary, members }) => ({
    message: `healthy: ${primary?.name} is the primary of ${members.length} members`,
    requeueAfterMs: 10_000,
  }),
};

/** A member that has been in use never gets an empty volume under the same name. */
const claimOfNewcomerMissing: Situation<World> = {
  reason: claimMissing.reason,
  decide: (world) => (world.notes?.formed ? undefined : claimMissing.decide(world)),
};

/**
 * The first member may have written data in a deleted pod, and an older version could not read it. So its next pod
 * keeps the previous version, unless that image cannot be pulled.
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

export const plan = planBy<MongodbSpec, MongodbSaid, World>({
  rules: mongodbRules,
  see: (world) => see(toldWhoVotes(withTls(world))),
  runbook,
  status: statusOf,
  survives,
  whyIrreplaceable,
});
