import { recordNotes, type Situation } from '../../../members/index.ts';
import { markOf } from '../pod/cleanup-mark.ts';
import type { Notes } from '../state.ts';
import { numberIn, type World } from '../topology.ts';
import { command } from './command.ts';
import { repairing } from './repairs.ts';

/**
 * Members keep what they have given to one that joined, until they clean up. That takes room. And a row that was deleted meanwhile comes
 * back if its part of the ring returns to them. So they clean up before anybody leaves.
 */

/** What to note when a member is first seen in the ring. Nobody gives anything away while all have all data. */
export function cleanupDue(world: World): Pick<Notes, 'cleanup'> {
  const { ring, notes } = world;
  const joined = ring.members.filter(({ name }) => notes?.places?.[name] === undefined);
  const isShared = ring.members.some(
    ({ said }) => said.fewestCopies !== undefined && said.fewestCopies <= Object.keys(said.peers).length,
  );
  if (joined.length === 0 || !isShared) return {};
  return { cleanup: { after: Math.max(...joined.map(({ name }) => numberIn(world, name))), done: 0 } };
}

/** One after another, when all have joined. A program in its pod does it, and begins again whenever it was cut off. */
export const cleaningUp: Situation<World> = {
  reason: 'CleaningUp',
  decide(world) {
    const { ring, notes } = world;
    if (!notes?.cleanup) return undefined;
    const { cleanup, ...rest } = notes;
    const older = ring.members
      .map((member) => ({ ...member, number: numberIn(world, member.name) }))
      .filter(({ number }) => number < cleanup.after)
      .sort((a, b) => a.number - b.number);
    const member = older.find(({ number }) => number > cleanup.done);
    if (!member) {
      const why = 'all members have dropped what they gave away';
      return { message: why, steps: [recordNotes(world, rest, why)], requeueAfterMs: 100 };
    }
    const { name, number, pod, said } = member;
    // All cleanups together may take days, and repairs cannot wait for that. A pod is told one thing at a time.
    const repair = repairing.decide(world);
    if (repair?.steps?.length || repair?.about?.includes(name)) return repair;
    if (said.cleanedAfter === cleanup.after) {
      const why = `${name}: has dropped what it gave away`;
      const { steps = [] } = command(pod, '', why);
      const noted = recordNotes(world, { ...rest, cleanup: { ...cleanup, done: number } }, why);
      return { message: why, steps: [...steps, noted], requeueAfterMs: 100 };
    }
    const turn = `member ${older.indexOf(member) + 1} of ${older.length}`;
    const far = said.cleaning
      ? `; ${said.cleaning.percent}% of a file of ${said.cleaning.table}`
      : '. If that stays so, its log says why';
    return command(
      pod,
      `cleanup ${markOf(cleanup.after)}`,
      `${name}: drops what it gave away, ${turn}${far}`,
    );
  },
};
