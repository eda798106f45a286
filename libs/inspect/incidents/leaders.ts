import { stepSentence } from '../text/steps.ts';
import { iso, type LeaderChange } from './incident.ts';
import { type DoneStep, isWell, leadersIn, type Sighting } from './sightings.ts';

/** Who took over from whom, and why that member. Pure. */

export interface Succession {
  change: LeaderChange;
  /** The last sighting in which the former leader led, and the first in which its successor does. */
  lastLed: Sighting;
  found: Sighting;
  /** `primary` or `leader`. */
  role: string;
}

/** A former leader may go on calling itself so for this long, beside its successor. */
const overlapMs = 30_000;

/** A cluster with shards has several leaders. They are paired with their successors in the order in which they were lost. */
export function successionsIn(sightings: readonly Sighting[]): Succession[] {
  const successions: Succession[] = [];
  /** By each leader that has no successor: the index of the last sighting in which it led. */
  const ledAt = new Map<string, number>();
  /** By each additional leader whose predecessor is not known yet: when it was first seen. */
  const extraSinceMs = new Map<string, number>();
  for (const [index, found] of sightings.entries()) {
    if (found.life !== 'running') ledAt.clear();
    const leaders = leadersIn(found);
    for (const [name, sinceMs] of extraSinceMs) {
      // It was a stale leader, and has stepped down.
      if (!leaders.includes(name)) ledAt.delete(name);
      if (!leaders.includes(name) || found.toMs - sinceMs > overlapMs) extraSinceMs.delete(name);
    }
    const hadLeader = ledAt.size > 0;
    const lost = [...ledAt].filter(([name]) => !leaders.includes(name)).sort(([, a], [, b]) => a - b);
    for (const to of leaders.filter((name) => !ledAt.has(name) || extraSinceMs.has(name))) {
      const [from, lastLedAt = 0] = lost.shift() ?? [];
      const lastLed = sightings[lastLedAt];
      if (from === undefined || !lastLed) {
        if (hadLeader && !ledAt.has(to)) extraSinceMs.set(to, found.toMs);
        continue;
      }
      ledAt.delete(from);
      extraSinceMs.delete(to);
      const role = found.members.get(to)?.leadsAs ?? 'leader';
      const choice = choiceOf(to, role, sightings.slice(lastLedAt, index), found);
      successions.push({ change: { at: iso(found.toMs), from, to, ...choice }, lastLed, found, role });
    }
    // A healthy cluster lacks no leader. Those that are left have none to follow them, such as the primary of a removed shard.
    if (found.decision.plan?.reason === 'Healthy' && leaders.length > 0) ledAt.clear();
    for (const name of leaders) ledAt.set(name, index);
  }
  return successions;
}

const movesRole = ({ effect }: DoneStep): boolean => effect === 'switchesOver' || effect === 'failsOver';

const names = (text: string, member: string): boolean => text.split(/[^\w-]+/).includes(member);

/** `between`: from the last sighting of the former leader on. */
function choiceOf(
  to: string,
  role: string,
  between: Sighting[],
  found: Sighting,
): Pick<LeaderChange, 'isSwitchover' | 'why' | 'reconcile'> {
  const promotes = (step: DoneStep): boolean =>
    !step.isBookkeeping && names(step.why, to) && (movesRole(step) || /promot/i.test(step.why));
  const chooser = between.findLast(({ steps }) => steps.some(promotes));
  const promotion = chooser?.steps.findLast(promotes);
  if (!chooser || !promotion) {
    const why = `The members elected ${to} as ${role}. Quorate had no part in that choice.`;
    return { isSwitchover: false, why, reconcile: found.decision.id };
  }
  const { id, plan } = chooser.decision;
  const isSwitchover =
    chooser.steps.some(({ effect }) => effect === 'switchesOver') || /^switchover/i.test(plan?.message ?? '');
  const said = plan && names(plan.message, to) ? plan.message : stepSentence(promotion);
  const details = chooser.steps.flatMap((step) => (promotes(step) && step.detail ? ` (${step.detail})` : []));
  const others = [...chooser.members].filter(
    ([name, member]) => name !== to && isWell(member) && !member.leadsAs,
  );
  const also = others.length === 0 ? '' : ` Also up: ${others.map(([name]) => name).join(', ')}.`;
  return { isSwitchover, why: `Quorate chose ${to}: ${said}${details.at(-1) ?? ''}.${also}`, reconcile: id };
}
