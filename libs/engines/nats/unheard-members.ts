import {
  type Answer,
  deletePod,
  hasExpired,
  isTerminating,
  type PodFact,
  type Situation,
  type World,
  wantedNames,
} from '../../sdk/plan.ts';
import type { NatsSpec } from './resource.ts';
import type { NatsMemberStatus } from './rules.ts';
import { natsStep } from './steps/builder.ts';

/**
 * Finds and restarts members that their peers do not hear.
 *
 * NATS 2.10.23 and later 2.10 releases occasionally start in a state where they receive Raft messages but never send votes or
 * acknowledgements. (Sending can begin before the sender's identity is set. 2.11 fixes this.) Such a member never catches up. If
 * it is already current, it reports itself healthy, but does not count towards quorum when another member restarts. Only a restart
 * fixes it.
 */

/** The leader should have heard from a server within this time of its start. */
const heardAfterMs = 10_000;

/** There should be a leader within this time. An election takes ten seconds, or more on a busy machine. */
const ledAfterMs = 60_000;

/** Members that respond to Quorate but to no peer since they started. The longest-running comes first. */
export function unheardIn(members: Record<string, Answer<NatsMemberStatus>>, nowMs: number): string[] {
  const answers = Object.entries(members).flatMap(([name, report]) =>
    report.ok ? [{ name, ...report.value }] : [],
  );
  // Only the meta leader reports peers, each with the time of its last contact if it is silent.
  const peers = answers.flatMap((report) => report.peers ?? []);
  // A server that was never heard is not listed as a peer. With clock skew, a contact right at startup may be from the
  // previous process.
  const isUnheard = ({ name, startedAtMs }: (typeof answers)[number]) =>
    peers.length > 0 &&
    nowMs - startedAtMs > heardAfterMs &&
    !peers.some((peer) => peer.name === name && (peer.silentSinceMs ?? nowMs) > startedAtMs + 2000);
  // If half the members are affected, there is no leader to identify them. So all are suspects if a majority runs, and still
  // elects no leader.
  const isLeaderless =
    answers.length === Object.keys(members).length &&
    answers.every(
      ({ isLed, startedAtMs, voters }) =>
        !isLed && nowMs - startedAtMs > ledAfterMs && answers.length * 2 > voters,
    );
  return answers
    .filter((report) => isLeaderless || isUnheard(report))
    .sort((a, b) => a.startedAtMs - b.startedAtMs)
    .map(({ name }) => name);
}

/** Restarts one such member. The step `awaitVoice` first polls the members again, and cancels the restart if this one is heard. */
export const unheard: Situation<World<NatsSpec, Answer<NatsMemberStatus>>> = {
  reason: 'Voiceless',
  decide(world) {
    const { pods, facts, nowMs } = world;
    // A restarted member rejects peers whose certificate has expired. Restarting it again would put off their restarts for ever.
    if (pods.some((pod) => hasExpired(pod, nowMs))) return undefined;
    const [name] = unheardIn(facts.members, nowMs);
    const pod = pods.find((each) => each.name === name);
    // Let missing members return first, which may be enough.
    const isAboutToGo = (each: PodFact) => each.ready && isTerminating(each);
    if (!pod || pods.some(isAboutToGo) || pods.length < wantedNames(world).length) return undefined;
    // Without a PVC, the restart drops the member's streams.
    if (world.template.isThrowAway && !world.isReplaceable?.(pod.name)) return undefined;
    const isLed = Object.values(facts.members).some((report) => report.ok && report.value.isLed);
    const evidence = isLed
      ? 'it does not respond to the meta leader'
      : 'no meta leader is elected, so its votes may not be reaching its peers';
    const why = `${pod.name}: ${evidence}; only a restart fixes this`;
    const ips = Object.fromEntries(pods.flatMap((each) => (each.ip ? [[each.name, each.ip]] : [])));
    return {
      message: why,
      steps: [
        natsStep('awaitVoice', {
          subject: pod.name,
          why: `${pod.name}: waiting for it to respond to its peers`,
          args: { name: pod.name, ips },
        }),
        { ...deletePod(pod, why), disruptive: true },
      ],
      requeueAfterMs: 500,
    };
  },
};
