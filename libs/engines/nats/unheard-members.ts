import { isEnding } from '../../members/facts/facts.ts';
import type { PodFact, Situation, World } from '../../members/index.ts';
import { deletePod } from '../../members/steps/plan.ts';
import { wantedNames } from '../../members/world.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { NatsSpec } from './resource.ts';
import type { Said } from './rules.ts';

/**
 * Servers of NATS 2.10.23 and all later 2.10 now and then start without a voice: they hear the others, and no vote and no
 * confirmation of theirs is ever sent. (They may begin to send before it is known as whom; 2.11 has mended that.) Such a member
 * never gets what it lacks. If it lacks nothing it finds itself well, and yet does not count when another one restarts. Only
 * another start helps.
 */

/** A server that has run for so long has been heard by the leader, in milliseconds. */
const heardAfterMs = 10_000;

/** Servers that have run for so long have a leader, in milliseconds. An election takes ten seconds, and more on a busy machine. */
const ledAfterMs = 60_000;

/** The members that answer us and, since they began, no other member. The one that has run the longest comes first. */
export function voicelessIn(members: Record<string, Answer<Said>>, nowMs: number): string[] {
  const answers = Object.entries(members).flatMap(([name, said]) =>
    said.ok ? [{ name, ...said.value }] : [],
  );
  const peers = answers.flatMap((said) => said.peers ?? []);
  // Who was never heard is no peer yet. Clocks differ, so what was heard at the very start may be of the process before.
  const isUnheard = ({ name, startedAtMs }: (typeof answers)[number]) =>
    peers.length > 0 &&
    nowMs - startedAtMs > heardAfterMs &&
    !peers.some((peer) => peer.name === name && (peer.silentSinceMs ?? nowMs) > startedAtMs + 2000);
  // Where half of them have no voice, nobody can be elected, and nobody knows who they are.
  const isLeaderless =
    answers.length === Object.keys(members).length &&
    answers.every(
      ({ isLed, startedAtMs, voters }) =>
        !isLed && nowMs - startedAtMs > ledAfterMs && answers.length * 2 > voters,
    );
  return answers
    .filter((said) => isLeaderless || isUnheard(said))
    .sort((a, b) => a.startedAtMs - b.startedAtMs)
    .map(({ name }) => name);
}

export const voiceless: Situation<World<NatsSpec, Answer<Said>>> = {
  reason: 'Voiceless',
  decide(world) {
    const { pods, facts, nowMs } = world;
    const [name] = voicelessIn(facts.members, nowMs);
    const pod = pods.find((each) => each.name === name);
    // Who is away comes back first, and may be all that is missing.
    const isAboutToGo = (each: PodFact) => each.ready && isEnding(each);
    if (!pod || pods.some(isAboutToGo) || pods.length < wantedNames(world).length) return undefined;
    const isLed = Object.values(facts.members).some((said) => said.ok && said.value.isLed);
    const evidence = isLed ? 'the leader does not hear it' : 'nobody is elected, so it may not be heard';
    const why = `${pod.name}: ${evidence}; only another start helps`;
    const ips = Object.fromEntries(pods.flatMap((each) => (each.ip ? [[each.name, each.ip]] : [])));
    return {
      message: why,
      steps: [
        {
          step: 'awaitVoice',
          subject: pod.name,
          why: `${pod.name}: it is given time to be heard`,
          args: { name, ips },
        },
        { ...deletePod(pod, why), disruptive: true },
      ],
      requeueAfterMs: 500,
    };
  },
};
