import {
  type Answer,
  bootstrapping,
  byName,
  type Cause,
  certificateFirst,
  change,
  configCorrected,
  correctingDown,
  deleteMember,
  deletePod,
  ensuringObjects,
  finish,
  guard,
  healthy,
  howToStartEmpty,
  idle,
  loaderLeft,
  loadingInto,
  memberNumber,
  memberNumbers,
  notBootstrapped,
  opening,
  passwordMissing,
  passwordReplaced,
  planBy,
  planned,
  plannedUpdate,
  podRepairs,
  pvcOf,
  repair,
  repairOrChange,
  returning,
  rollingUpdate,
  type Situation as SituationIn,
  scaleOutReverted,
  scalingOut,
  versionProven,
  type World,
  waiting,
  withClientPassword,
  withoutUnusedTlsOption,
} from '../../sdk/plan.ts';
import { whyIrreplaceable } from './nodes.ts';
import type { NatsSpec } from './resource.ts';
import { type NatsMemberStatus, natsRules } from './rules.ts';
import { tlsNeedsRestart, withEarlierPods, withTls } from './security.ts';
import { modeChangeRefused, withCurrentMode } from './single-server.ts';
import { natsStep } from './steps/builder.ts';
import { storeLimitOutgrown } from './store-limit.ts';
import { streamStuck, stuckCauses } from './stuck-stream.ts';
import { unheard } from './unheard-members.ts';

/** The NATS runbook. A new server joins the meta group as a voter automatically, and stays until it is removed. */

type Situation = SituationIn<World<NatsSpec, Answer<NatsMemberStatus>>>;

/** Replacement members would form a majority that knows no streams. */
const majorityLost: Situation = {
  reason: 'MajorityLost',
  decide({ pods, facts, rules, cluster }) {
    const voters = Math.max(
      1,
      ...Object.values(facts.members).map((report) => (report.ok ? report.value.voters : 0)),
    );
    if (pods.length * 2 > voters) return undefined;
    const evidence = `${pods.length} members still have their data, which is not a majority of the meta group`;
    return {
      message: evidence,
      blocked: {
        rule: 'no member is added unless a majority has its data: new members would start without any streams',
        evidence,
        action: `save the members' data, or restore a backup. For an empty cluster, ${howToStartEmpty({ rules, cluster })}`,
      },
      requeueAfterMs: 10_000,
    };
  },
};

/**
 * All members are available at this point, so any other peer is lost and would count as down. It is removed before a
 * replacement joins, because under-replicated streams are assigned to a server only when it joins.
 */
const voterGone: Situation = {
  reason: 'VoterGone',
  decide({ pods, facts }) {
    const peers = Object.values(facts.members)
      .flatMap((report) => (report.ok && report.value.peers) || [])
      .sort(byName);
    if (
      !pods.every(({ name }) => peers.some((peer) => peer.name === name && peer.silentSinceMs === undefined))
    )
      return { message: 'waiting for all members to respond to the meta leader', requeueAfterMs: 500 };
    const gone = peers.find((peer) => !pods.some(({ name }) => name === peer.name));
    const ip = pods[0]?.ip;
    if (!gone || !ip) return undefined;
    const why = `${gone.name}: its data is lost; removing it from the meta group`;
    const args = { ip, id: gone.id };
    return { message: why, steps: [natsStep('removePeer', { why, args })], requeueAfterMs: 500 };
  },
};

/** Moves the surplus member's streams away, then deletes its pod and PVC. */
const leaving: Situation = {
  reason: 'Leaving',
  decide(world) {
    const { pods, template, cluster } = world;
    const numberOf = (name: string) => memberNumber(cluster.name, name) ?? 0;
    const last =
      pods.find(({ name }) => name === world.draining) ??
      pods.toSorted((a, b) => numberOf(b.name) - numberOf(a.name))[0];
    if (!last?.ip || pods.length <= template.members) return undefined;
    const { name, ip } = last;
    const why = `${name}: ${pods.length} members, ${template.members} desired`;
    const claim = pvcOf(world, numberOf(name));
    return {
      message: why,
      steps: [
        natsStep('moveStreams', {
          subject: name,
          why: `${name}: moving its streams to other members`,
          args: { ip, name },
        }),
        ...deleteMember({ pod: last, claim }, why),
      ],
      requeueAfterMs: 1000,
    };
  },
};

/**
 * After a snapshot restore, a 2.10 server stays unhealthy until it restarts ("monitor goroutine not running"). There
 * are no clients yet, so all can restart at once.
 */
const restartingAfterRestore: Situation = {
  reason: 'StartingAfterLoad',
  decide({ notes, pods, facts: { loaders, members } }) {
    const [loader] = loaders?.ok && !notes?.formed ? loaders.value : [];
    const unhealthy = pods.filter(({ name, deleting }) => {
      const answer = members[name];
      return (
        !deleting &&
        answer?.ok &&
        !answer.value.isCurrent &&
        answer.value.startedAtMs < (loader?.endedAtMs ?? 0)
      );
    });
    if (unhealthy.length === 0) return undefined;
    const why = 'unhealthy since the restore; only a restart fixes this';
    const steps = unhealthy.map((pod) => deletePod(pod, `pod ${pod.name}: ${why}`));
    return { message: `${unhealthy[0]?.name}: ${why}`, steps, requeueAfterMs: 500 };
  },
};

const storeFull = ({ facts }: World<NatsSpec, Answer<NatsMemberStatus>>): Cause[] =>
  Object.entries(facts.members)
    .filter(([, report]) => report.ok && report.value.isAtLimit)
    .map(([object]) => ({
      reason: 'DiskFull',
      object,
      problem: 'its streams have reached max_file_store, which is 75 % of its volume, so it refuses messages',
      action:
        'purge streams. Or raise spec.storage.size, and restart one member after another: kubectl delete pod POD',
      sinceMs: 0,
    }));

export const plan = planBy<NatsSpec, Answer<NatsMemberStatus>>({
  rules: natsRules,
  see: (world) =>
    withEarlierPods(withoutUnusedTlsOption(withTls(withClientPassword(withCurrentMode(world))))),
  whyIrreplaceable,
  surge: 'drain',
  causes: (world) => [...storeFull(world), ...stuckCauses(world)],
  runbook: [
    ...opening(),
    guard(certificateFirst),
    guard(notBootstrapped),
    guard(passwordMissing),
    ...podRepairs(configCorrected),
    repair(unheard),
    finish(loaderLeft),
    guard(restartingAfterRestore),
    guard(loadingInto(memberNumbers)),
    guard(bootstrapping),
    ...ensuringObjects([
      repair(returning),
      guard(majorityLost),
      repair(correctingDown),
      change(scaleOutReverted),
      repair(streamStuck),
      repair(waiting),
      finish(versionProven),
      repair(voterGone),
      repair(storeLimitOutgrown),
      repairOrChange(scalingOut),
      planned(leaving),
      change(passwordReplaced),
      plannedUpdate(rollingUpdate),
      change(tlsNeedsRestart),
      change(modeChangeRefused),
      idle(healthy),
    ]),
  ],
});
