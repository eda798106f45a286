import {
  type Answer,
  acceptLossAnnotation,
  bootstrapping,
  byName,
  type Cause,
  certificateFirst,
  change,
  configCorrected,
  correctingDown,
  type Decided,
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
  recordState,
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
import { streamsLostWith } from './lost-streams.ts';
import { whyIrreplaceable } from './nodes.ts';
import type { NatsSpec } from './resource.ts';
import { type NatsMemberStatus, natsRules } from './rules.ts';
import { tlsNeedsRestart, withEarlierPods, withTls } from './security.ts';
import { modeChangeRefused, withCurrentMode } from './single-server.ts';
import { natsStep } from './steps/builder.ts';
import { storeLimitOutgrown } from './store-limit.ts';
import { streamStuck, stuckCauses } from './stuck-stream.ts';
import { unheard } from './unheard-members.ts';

/**
 * The NATS runbook, at the end of this file, and its membership changes. The meta group is JetStream's Raft group of all servers.
 * A new server joins it as a voter automatically, and stays a voter until it is removed.
 *
 * The first situation that applies decides the reconcile. Each wrapper declares a class of work
 * (libs/members/precedence/table.ts). While a `guard` applies, no later situation runs. A `repair` restores the cluster, and
 * `finish` completes what has begun; both may overtake a `change` or `planned` work above them. `planned` work also waits for the
 * maintenance window.
 */

type Situation = SituationIn<World<NatsSpec, Answer<NatsMemberStatus>>>;

/**
 * Blocks if at most half of the voters are left, because empty replacements would form a majority that knows no streams.
 * `returning` precedes it, so every member that still has its PVC has a pod.
 */
const majorityLost: Situation = {
  reason: 'MajorityLost',
  decide({ pods, facts, rules, cluster }) {
    const voters = Math.max(
      1,
      ...Object.values(facts.members).map((report) => (report.ok ? report.value.voters : 0)),
    );
    if (pods.length * 2 > voters) return undefined;
    const evidence = `the members that still have their data (${pods.length}) are not a majority of the meta group`;
    return {
      message: evidence,
      isDataLost: true,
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
 * Removes a lost member from the meta group, where it would count as a voter that is down. `waiting` precedes it, so all members
 * with a pod are available, and any other peer is lost. It precedes `scalingOut`, because under-replicated streams are assigned to
 * a server only when that server joins.
 */
const voterGone: Situation = {
  reason: 'VoterGone',
  decide(world) {
    const { pods, facts, notes, resource } = world;
    const peers = Object.values(facts.members)
      .flatMap((report) => (report.ok && report.value.peers) || [])
      .sort(byName);
    const respondsToLeader = (name: string) =>
      peers.some((peer) => peer.name === name && peer.silentSinceMs === undefined);
    if (!pods.every(({ name }) => respondsToLeader(name)))
      return { message: 'waiting for all members to respond to the meta leader', requeueAfterMs: 500 };
    const gone = peers.find((peer) => !pods.some(({ name }) => name === peer.name));
    const ip = pods[0]?.ip;
    if (!gone || !ip) return undefined;
    const held = streamsLostWith(world, gone.name);
    if (held) return held;
    const why = `${gone.name}: its data is lost; removing it from the meta group`;
    const args = { ip, id: gone.id };
    const isAccepted = notes && resource.acceptedLoss === gone.name;
    const steps = [
      natsStep('removePeer', { why, args }),
      ...(isAccepted ? [recordState(world, notes, why, { [acceptLossAnnotation]: null })] : []),
    ];
    return { message: why, steps, requeueAfterMs: 500 };
  },
};

/**
 * Scales in by one member: the one that a storage move drains, or else the newest. The step `moveStreams` succeeds only once that
 * member has no streams left, so its pod and PVC are not deleted before.
 */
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
    const why = `${name}: ${pods.length} members, ${template.members} wanted`;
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
  decide({ notes, pods, template, resource, facts: { loaders, members } }) {
    // A restart would drop what was restored.
    if (template.isThrowAway)
      return resource.origin && !notes?.formed ? restoreRefused(template.version) : undefined;
    // The pod that has restored the backup.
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

function restoreRefused(version: string): Decided | undefined {
  if (!/^2\.(\d|10)\./.test(version)) return undefined;
  const evidence = `NATS ${version} must restart after a restore, but spec.persistence is false`;
  const action = 'restore into a cluster with PVCs, or with version 2.11 or later';
  return {
    message: evidence,
    blocked: { rule: 'a pod is not recreated if that would lose its data', evidence, action },
  };
}

/** A cause for the status, for each member that has reached JetStream's storage limit. */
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
  // Situations see a template with the mode (single server or cluster), the password and the TLS setting that are safe now.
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
      // A member with a stuck stream never becomes available, so `waiting` would hide it.
      repair(streamStuck),
      // Below this line, all members that have a pod are available.
      repair(waiting),
      finish(versionProven),
      repair(voterGone),
      repair(storeLimitOutgrown),
      repairOrChange(scalingOut),
      planned(leaving),
      change(passwordReplaced),
      plannedUpdate(rollingUpdate),
      // These two only report a refused edit. They come last, so that all other work goes on.
      change(tlsNeedsRestart),
      change(modeChangeRefused),
      idle(healthy),
    ]),
  ],
});
