import { planBy } from '../../members/plan.ts';
import { accessChanged } from '../../members/situations/access.ts';
import {
  badName,
  dataFound,
  originDamaged,
  paused,
  predecessorLeft,
} from '../../members/situations/birth.ts';
import { certificateFirst } from '../../members/situations/certificates.ts';
import { configCorrected, configTaken } from '../../members/situations/config.ts';
import { notesDamaged, notesLost, notesOutdated } from '../../members/situations/notes.ts';
import { waiting } from '../../members/situations/order.ts';
import { passwordChanging, passwordMissing } from '../../members/situations/password.ts';
import { replacing } from '../../members/situations/replacing.ts';
import {
  claimMissing,
  imageCorrected,
  podFinished,
  specCorrected,
  versionCorrected,
} from '../../members/situations/unstarted.ts';
import { correctingDown, returning, versionProven } from '../../members/situations/voting.ts';
import { standing } from '../../members/standing.ts';
import { toldWhoVotes } from '../../members/told-voters.ts';
import type { Situation } from '../../members/world.ts';
import { namesIn, see, type World } from './group.ts';
import { survives, switchover, whyIrreplaceable } from './nodes.ts';
import { placeOf } from './plan-steps.ts';
import type { MongodbSpec } from './resource.ts';
import { mongodbRules } from './rules.ts';
import type { MongodbSaid } from './said.ts';
import { forming, notBegun } from './situations/forming.ts';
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
import { featuresBetween, featuresChanged, rolling, versionRefused } from './situations/rolling.ts';
import { statusOf } from './status.ts';
import { withTls } from './tls.ts';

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
  ...[paused, badName, predecessorLeft, dataFound, replacing, notesDamaged, notesLost],
  notesOutdated<World>(({ set }) =>
    namesIn(set).length > 1 ? `its members are ${namesIn(set).join(', ')}` : undefined,
  ),
  ...[
    originDamaged,
    certificateFirst,
    notBegun,
    passwordMissing,
    versionOfFirstCorrected,
    imageCorrected,
    specCorrected,
    configCorrected,
  ],
  ...[claimOfNewcomerMissing, podFinished, allApart, forming],
  ...standing([returning, majorityLost, electing, memberGone, passwordSet, correctingDown, versionProven]),
  ...standing([votersNoted, switchover]),
  ...standing([
    voting,
    staleReplaced,
    leaving,
    growing,
    joining,
    waiting,
    configTaken,
    passwordChanging,
    usersChanged,
  ]),
  ...standing([rolling, featuresBetween, featuresChanged, versionRefused, well]),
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
