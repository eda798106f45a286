import {
  claimMissing,
  forming,
  imageCorrected,
  opening,
  planBy,
  podFinished,
  renewing,
  type Situation,
  specCorrected,
  standing,
  versionCorrected,
  versionProven,
  waiting,
  well,
} from '../../members/index.ts';
import { whyNoMajority } from '../../members/nodes/replace.ts';
import { majorityServes } from '../../members/nodes/survival.ts';
import { toldWhoVotes } from '../../members/scripts/voters.ts';
import { notBegunWith } from '../../members/situations/bootstrap.ts';
import { certificateFirst, certificateOverdue } from '../../members/situations/certificates.ts';
import { configCorrected, configTaken } from '../../members/situations/config.ts';
import { passwordMissing } from '../../members/situations/password.ts';
import { diskGone } from '../../members/situations/pod-repair.ts';
import { announced } from '../../members/situations/tls.ts';
import { statusOf } from '../../members/status/status.ts';
import { withTlsMode } from '../../members/tls/modes.ts';
import type { ZookeeperSaid } from './facts.ts';
import type { ZookeeperSpec } from './resource.ts';
import { zookeeperRules } from './rules.ts';
import { dismissing, growing, joining, leaving, votersNoted } from './situations/membership.ts';
import { correcting, majorityLost, renewingSpared, returning } from './situations/recovery.ts';
import { votingOf, type World } from './topology.ts';

/** A restore bootstraps one member, because two empty ones could outvote it. The others join later. */
const notBegun = notBegunWith<World>(({ template, resource }) => (resource.origin ? 1 : template.members));

const runbook: Situation<World>[] = [
  ...opening(),
  certificateFirst,
  notBegun,
  passwordMissing,
  versionCorrected,
  imageCorrected,
  specCorrected,
  configCorrected,
  diskGone,
  claimMissing,
  podFinished,
  forming,
  ...standing([
    returning,
    majorityLost,
    correcting,
    dismissing,
    certificateOverdue(renewingSpared),
    waiting,
    versionProven,
    votersNoted,
    joining,
    growing,
    leaving,
    configTaken,
    renewing,
    announced,
    well,
  ]),
];

export const plan = planBy<ZookeeperSpec, ZookeeperSaid, World>({
  rules: zookeeperRules,
  see: (world) => ({ ...toldWhoVotes(withTlsMode(world)), voting: votingOf(world) }),
  runbook,
  survives: (world, lost) => majorityServes(world, lost, world.voting?.voters ?? []),
  whyIrreplaceable: (world, name) => whyNoMajority(world, name, world.voting?.voters),
  // A member serves only with a quorum, so one serving member shows that the ensemble is available.
  status: (world, reason, decided) =>
    statusOf({ ...world, rules: { ...world.rules, needed: () => 1 } }, reason, decided),
});
