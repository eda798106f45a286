import {
  type Answer,
  answersIn,
  type HealthReport,
  leaderAmong,
  majorityOf,
  memberNames,
  membersOf,
  type Observation,
} from '../../sdk/plan.ts';
import type { NatsMemberStatus } from './rules.ts';

/** The meta group. A server may take itself for current while the leader does not hear it. */
export function health(seen: Observation<Answer<NatsMemberStatus>>): HealthReport {
  const answers = answersIn(seen.facts);
  const leader = leaderAmong(seen, ({ peers }) => peers !== undefined);
  const peers = answers.find(([name]) => name === leader)?.[1].peers;
  const members = memberNames(peers ?? membersOf(seen)).sort();
  const heard = peers && memberNames(peers.filter(({ silentSinceMs }) => silentSinceMs === undefined));
  const working = answers.flatMap(([name, { isCurrent }]) =>
    isCurrent && (heard?.includes(name) ?? true) ? name : [],
  );
  const needed = majorityOf(Math.max(members.length, ...answers.map(([, { voters }]) => voters)));
  // A restarted server reports itself healthy at once, even if it never takes part again. See unheard-members.ts.
  const whyNeeded = (member: string): string | undefined => {
    const [other] = answers.find(([name, { isNew }]) => isNew && name !== member) ?? [];
    return other && `${other} has only just started, and is not known to take part yet`;
  };
  // The streams on a bad disk take no writes anyway, so they must not keep their member from being fenced.
  const essential = answers.flatMap(([name, { hasSoleStream }]) =>
    hasSoleStream && !seen.facts.resource?.disks?.faults[name] ? name : [],
  );
  return { working, sets: [{ members, needed, leader, heard, essential }], whyNeeded };
}

/** Its subscribers hear nothing from the other servers. */
export const isCutOff = (
  { name }: { name: string },
  all: Record<string, Answer<NatsMemberStatus>>,
): boolean =>
  all[name]?.ok === true &&
  // An isolated leader takes all others for silent, until it steps down.
  answersIn({ members: all }).some(
    ([, { peers }]) =>
      peers?.some((peer) => peer.name === name && peer.silentSinceMs !== undefined) &&
      peers.filter((peer) => peer.silentSinceMs === undefined).length >= majorityOf(peers.length),
  );
