import {
  claimMissing,
  claimOf,
  correctingDown,
  forming,
  growing,
  imageCorrected,
  memberNumber,
  notBegun,
  opening,
  planBy,
  podFinished,
  renewing,
  returning,
  type Situation as SituationIn,
  specCorrected,
  standing,
  versionCorrected,
  versionProven,
  type World,
  waiting,
  well,
} from '../../members/index.ts';
import { loaderLeft, loadingInto } from '../../members/situations/restore.ts';
import type { Cause } from '../../members/status/degraded.ts';
import { statusOf } from '../../members/status/status.ts';
import { deleteClaim, deletePod } from '../../members/steps/plan.ts';
import { byName, memberNumbers } from '../../members/world.ts';
import type { Answer } from '../../reconciler/contract.ts';
import { whyIrreplaceable } from './nodes.ts';
import type { NatsSpec } from './resource.ts';
import { natsRules, type Said } from './rules.ts';
import { voiceless } from './unheard-members.ts';

/**
 * How a cluster of NATS is operated. Its servers vote on which streams there are, and where. Who joins gets a vote by itself,
 * and keeps it until it is taken away.
 */

type Situation = SituationIn<World<NatsSpec, Answer<Said>>>;

/** New members would be the majority, and none of them knows of any stream. */
const majorityLost: Situation = {
  reason: 'MajorityLost',
  decide({ pods, facts }) {
    const voters = Math.max(
      1,
      ...Object.values(facts.members).map((said) => (said.ok ? said.value.voters : 0)),
    );
    if (pods.length * 2 > voters) return undefined;
    const evidence = `${pods.length} members still have their data: no majority of those that vote`;
    return {
      message: evidence,
      blocked: {
        rule: 'no member joins where those that have data are no majority: the new ones would begin without any stream',
        evidence,
        action: 'save what the members have; then delete the resource and create it again',
      },
      requeueAfterMs: 10_000,
    };
  },
};

/**
 * All members are here and serve, so whoever else has a vote is gone with its data, and would count as one that is down. Its
 * vote goes before another member comes: who joins gets the streams that lack a copy then, and only then.
 */
const voterGone: Situation = {
  reason: 'VoterGone',
  decide({ pods, facts }) {
    const peers = Object.values(facts.members)
      .flatMap((said) => (said.ok && said.value.peers) || [])
      .sort(byName);
    if (
      !pods.every(({ name }) => peers.some((peer) => peer.name === name && peer.silentSinceMs === undefined))
    )
      return { message: 'waiting until the leader hears all members', requeueAfterMs: 500 };
    const gone = peers.find((peer) => !pods.some(({ name }) => name === peer.name));
    if (!gone) return undefined;
    const why = `${gone.name}: its data is gone, so it votes no more`;
    const args = { ip: pods[0]?.ip, id: gone.id };
    return { message: why, steps: [{ step: 'removePeer', why, args }], requeueAfterMs: 500 };
  },
};

/** The last one goes, with its disk, as soon as the others have its streams. */
const leaving: Situation = {
  reason: 'Leaving',
  decide(world) {
    const { pods, template, cluster } = world;
    const numberOf = (name: string) => memberNumber(cluster.name, name) ?? 0;
    const last = pods.toSorted((a, b) => numberOf(b.name) - numberOf(a.name))[0];
    if (!last || pods.length <= template.members) return undefined;
    const { name, ip } = last;
    const why = `${name}: ${pods.length} members, ${template.members} wanted`;
    const claim = claimOf(world, numberOf(name));
    return {
      message: why,
      steps: [
        {
          step: 'moveStreams',
          subject: name,
          why: `${name}: the others take its streams`,
          args: { ip, name },
        },
        { ...deletePod(last, why), disruptive: true },
        ...(claim ? [deleteClaim(claim, why)] : []),
      ],
      requeueAfterMs: 1000,
    };
  },
};

/**
 * A server of 2.10 that has got a snapshot finds itself unwell until its next start ("monitor goroutine not running"). No client is
 * there yet, so all of them may start at once.
 */
const startingAfterLoad: Situation = {
  reason: 'StartingAfterLoad',
  decide({ notes, pods, facts: { loaders, members } }) {
    const [loader] = loaders?.ok && !notes?.formed ? loaders.value : [];
    const unwell = pods.filter(({ name, deleting }) => {
      const said = members[name];
      return (
        !deleting && said?.ok && !said.value.isCurrent && said.value.startedAtMs < (loader?.endedAtMs ?? 0)
      );
    });
    if (unwell.length === 0) return undefined;
    const why = 'it is not well since it got the backup; only another start helps';
    const steps = unwell.map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`));
    return { message: `${unwell[0]?.name}: ${why}`, steps, requeueAfterMs: 500 };
  },
};

const storeFull = ({ facts }: World<NatsSpec, Answer<Said>>): Cause[] =>
  Object.entries(facts.members)
    .filter(([, said]) => said.ok && said.value.isAtLimit)
    .map(([object]) => ({
      reason: 'DiskFull',
      object,
      problem: 'its streams have reached max_file_store, which is 75 % of its volume, so it refuses messages',
      action:
        'purge streams. Or raise spec.storage.size, and restart one member after another: kubectl delete pod POD',
      sinceMs: 0,
    }));

export const plan = planBy<NatsSpec, Answer<Said>>({
  rules: natsRules,
  whyIrreplaceable,
  causes: storeFull,
  runbook: [
    ...opening(),
    notBegun,
    versionCorrected,
    imageCorrected,
    specCorrected,
    claimMissing,
    podFinished,
    voiceless,
    loaderLeft,
    startingAfterLoad,
    loadingInto(memberNumbers),
    forming,
    ...standing([
      returning,
      majorityLost,
      correctingDown,
      waiting,
      versionProven,
      voterGone,
      growing,
      leaving,
      renewing,
      well,
    ]),
  ],
  // Members serve while the backup is brought in, and no service leads to them.
  status: (world, reason, decided) =>
    statusOf(world, reason, decided, world.notes?.formed ? {} : { serves: false }),
});
