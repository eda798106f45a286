import {
  bootstrapping,
  ensuringObjects,
  healthy,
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
import { whyNoMajority } from '../../members/nodes/replace.ts';
import { majorityServes } from '../../members/nodes/survival.ts';
import { withVoterConfig } from '../../members/scripts/voters.ts';
import { notBootstrappedWith } from '../../members/situations/bootstrap.ts';
import { certificateFirst, certificateOverdue } from '../../members/situations/certificates.ts';
import { configCorrected, configReloaded } from '../../members/situations/config.ts';
import { passwordMissing, passwordReplaced, withClientPassword } from '../../members/situations/password.ts';
import { diskGone } from '../../members/situations/pod-repair.ts';
import { awaitingClients } from '../../members/situations/tls.ts';
import { statusOf } from '../../members/status/status.ts';
import { withTlsMode } from '../../members/tls/modes.ts';
import type { ZookeeperMemberStatus } from './facts.ts';
import type { ZookeeperSpec } from './resource.ts';
import { zookeeperRules } from './rules.ts';
import { dismissing, joining, leaving, scalingOut, votersNoted } from './situations/membership.ts';
import { correcting, majorityLost, returning, updatingLast } from './situations/recovery.ts';
import { rootUnprotected } from './situations/root-acl.ts';
import { votingOf, type World } from './topology.ts';

/** A restore bootstraps one member, because two empty ones could outvote it. The others join later. */
const notBootstrapped = notBootstrappedWith<World>(({ template, resource }) =>
  resource.origin ? 1 : template.members,
);

const runbook: Situation<World>[] = [
  ...opening(),
  certificateFirst,
  notBootstrapped,
  passwordMissing,
  versionCorrected,
  imageCorrected,
  specCorrected,
  configCorrected,
  diskGone,
  pvcMissing,
  podFinished,
  bootstrapping,
  ...ensuringObjects([
    returning,
    majorityLost,
    correcting,
    dismissing,
    certificateOverdue(updatingLast),
    waiting,
    versionProven,
    votersNoted,
    joining,
    scalingOut,
    leaving,
    passwordReplaced,
    configReloaded,
    rollingUpdate,
    rootUnprotected,
    awaitingClients,
    healthy,
  ]),
];

export const plan = planBy<ZookeeperSpec, ZookeeperMemberStatus, World>({
  rules: zookeeperRules,
  see: (world) => ({ ...withVoterConfig(withTlsMode(withClientPassword(world))), voting: votingOf(world) }),
  runbook,
  survives: (world, lost) => majorityServes(world, lost, world.voting?.voters ?? []),
  whyIrreplaceable: (world, name) => whyNoMajority(world, name, world.voting?.voters),
  // A member serves only with a quorum, so one serving member shows that the ensemble is available.
  status: (world, reason, decided) =>
    statusOf({ ...world, rules: { ...world.rules, needed: () => 1 } }, reason, decided),
});
