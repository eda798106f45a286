import { recordNotes, type Situation, well } from '../../../members/index.ts';
import { durationMs } from '../../../members/spec/duration.ts';
import type { Condition } from '../../../reconciler/contract.ts';
import type { Notes } from '../state.ts';
import { type Member, numberIn, numbersIn, type World } from '../topology.ts';
import { command } from './command.ts';

/**
 * Members compare what they have with the others, one after another. What was deleted while one of them was away comes back where that is
 * not done in time (`gc_grace_seconds`, ten days). A program in its pod does it, and begins again whenever it was cut off.
 */

/** Of the parts of the data that a member has first; all members together have all. */
const repair = 'repair -full -pr';

type Repair = NonNullable<Notes['repair']>;

/** How long a member has until it is the turn of the next one, in milliseconds; `undefined` where a person sees to repairs. */
function turnMs(world: World): number | undefined {
  const everyMs = durationMs(String(world.spec.repairEvery)) ?? 0;
  const members = numbersIn(world).length;
  return everyMs === 0 || members < 2 ? undefined : everyMs / members;
}

/** However often members are to be repaired, nobody is late before, in milliseconds. */
const leastMs = 3_600_000;

const isLate = (world: World, sinceMs: number): boolean =>
  world.nowMs > sinceMs + Math.max(leastMs, turnMs(world) ?? 0);

/** One that lies ahead was noted by a clock that was wrong. Whoever was at it may have left. */
function dueMs(world: World): number | undefined {
  const { notes, resource, nowMs } = world;
  const ms = turnMs(world);
  const { atMs, isOver = false } = notes?.repair ?? { atMs: resource.createdAtMs, isOver: true };
  return ms === undefined ? undefined : atMs > nowMs || !isOver ? nowMs : atMs + ms;
}

function nextOf(world: World): Member | undefined {
  const { ring, notes, cluster } = world;
  const members = ring.members.toSorted((a, b) => numberIn(world, a.name) - numberIn(world, b.name));
  const last = notes?.repair ? numberIn({ cluster }, notes.repair.name) : 0;
  return members.find(({ name }) => numberIn(world, name) > last) ?? members[0];
}

/** Who is at it, and how far. Clocks may differ, and its last time was long before. */
function underWay(world: World) {
  const { notes, ring } = world;
  const { repair: last } = notes ?? {};
  const member = ring.members.find(({ name }) => name === last?.name);
  if (!last || last.isOver || !member) return undefined;
  const beganMs = Object.values(member.said.repaired ?? {});
  const sinceMs = last.atMs - (turnMs(world) ?? 0) / 2;
  const done = beganMs.filter((ms) => ms >= sinceMs).length;
  const far = [`${done} of ${beganMs.length} keyspaces`, ...atWork(member)].join(' and ');
  return { member, last, isDone: done === beganMs.length, far };
}

const atWork = ({ said: { repairing: its } }: Member): string[] =>
  its ? [`${its.percent}% of keyspace ${its.keyspace}`] : [];

export const repairing: Situation<World> = {
  reason: 'Repairing',
  decide(world) {
    const { notes, nowMs, ring } = world;
    if (!notes) return undefined;
    const note = (noted: Repair, why: string) => recordNotes(world, { ...notes, repair: noted }, why);
    const late = (notes.repair?.late ?? []).filter((name) => ring.members.some((each) => each.name === name));
    const present = underWay(world);
    if (present) {
      const { member, last, isDone, far } = present;
      const { name } = member;
      const isOff = turnMs(world) === undefined;
      const isOver = isDone || isOff || isLate(world, last.atMs);
      if (!isOver) return command(member.pod, repair, `${name}: ${far} are repaired`);
      const others = late.filter((each) => each !== name);
      const [why, stillLate] = isOff
        ? [`${name}: is not to be repaired any more`, []]
        : isDone
          ? [`${name}: is repaired`, others]
          : [`${name}: ${far} are repaired, and its turn is over`, [...others, name]];
      const { steps = [] } = command(member.pod, '', why);
      const noted = note({ ...last, isOver, late: stillLate }, why);
      return { message: why, steps: [...steps, noted], requeueAfterMs: 500 };
    }
    const next = nextOf(world);
    if (!next || (dueMs(world) ?? Number.POSITIVE_INFINITY) > nowMs) return undefined;
    const why = `${next.name}: it is its turn to be repaired`;
    return {
      message: why,
      steps: [note({ name: next.name, atMs: nowMs, late }, why)],
      requeueAfterMs: 100,
    };
  },
};

export const wellUntilRepair: Situation<World> = {
  reason: well.reason,
  decide(world) {
    const decided = well.decide(world);
    const due = dueMs(world);
    const isRepairing = world.ring.members.some(({ said }) => said.repairing);
    const soon = isRepairing && { requeueAfterMs: 5000 };
    return decided && { ...decided, ...soon, ...(due !== undefined && { dueAtMs: due }) };
  },
};

/** How far it is, for people. */
export function repaired(world: World): Condition[] {
  const due = dueMs(world);
  const says = (status: Condition['status'], reason: string, message: string): Condition[] => [
    { type: 'Repaired', status, reason, message },
  ];
  const textOf = (ms: number) => new Date(ms).toISOString();
  const last = world.notes?.repair;
  if (due !== undefined && last && !last.isOver) {
    const { far = 'does not answer' } = underWay(world) ?? {};
    return says('False', 'Repairing', `${last.name}: ${far} since ${textOf(last.atMs)}`);
  }
  // The successor of a lost member repairs out of turn, and so may a person.
  const others = world.ring.members.flatMap((each) => atWork(each).map((far) => `${each.name}: ${far}`));
  if (others.length > 0) return says('False', 'Repairing', others.join('; '));
  // A condition that is left out stays as it was.
  if (numbersIn(world).length < 2) return says('True', 'NotDue', 'one member has nobody to compare with');
  if (due === undefined) return says('Unknown', 'NotScheduled', 'repairEvery is 0');
  if (isLate(world, due))
    return says('False', 'Late', `the next turn was due at ${textOf(due)}, and something else comes first`);
  if (last?.late?.length)
    return says('False', 'Late', `not done in its turn, as its log says: ${last.late.join(', ')}`);
  if (!last) return says('True', 'NotDue', `the first turn is due at ${textOf(due)}`);
  return says('True', 'InTurn', `the last was ${last.name}, begun at ${textOf(last.atMs)}`);
}
