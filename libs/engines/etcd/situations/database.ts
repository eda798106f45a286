import { type Decided, recordNotes } from '../../../members/index.ts';
import type { Step } from '../../../reconciler/contract.ts';
import { isLarge, isNearlyFull, mayDefragment, mostInUse, notShrunk, quotaOf } from '../database.ts';
import { defragment, disarm, moveLeader, recount } from '../steps/plan.ts';
import type { Member } from '../topology.ts';
import type { QuorateWorld, Situation } from '../world.ts';

/**
 * Members whose database files are larger than they need to be. One that writes its file anew serves nobody meanwhile, so it is
 * one at a time, while all others serve, and the leader last, after it has handed over.
 */

const statusOf = ({ facts }: QuorateWorld, { name }: Member) => {
  const status = facts.members[name]?.status;
  return status?.ok ? status.value : undefined;
};

/** Its step is the next one for these members; `undefined` where not all voting members are well, or it was in vain. */
function defragmented(world: QuorateWorld, members: Member[], goal: string): Decided | undefined {
  const { membership, notes, nowMs } = world;
  const { voters } = membership;
  const member = members.find(({ isLeader }) => !isLeader) ?? members[0];
  if (!member || !notes || notShrunk(world)) return undefined;
  if (voters.some(({ healthy, pod }) => !healthy || !pod || pod.deleting)) return undefined;
  const heir = member.isLeader ? voters.find(({ id }) => id !== member.id) : undefined;
  if (heir) {
    const why = `leadership goes from ${member.name} to ${heir.name}, which is done; then the last one can defragment`;
    const step = moveLeader(member, heir, why);
    return { message: `${goal}: ${why}`, about: [member.name], steps: [step], requeueAfterMs: 100 };
  }
  const why = `member ${member.name}: writes its database file anew, because ${goal}`;
  const noted = { ...notes, defragmented: { name: member.name, atMs: nowMs } };
  const steps: Step[] = [
    defragment(membership, member, why),
    recordNotes(world, noted, `member ${member.name}: is left alone for hours if its file stays as large`),
  ];
  return { message: why, steps, requeueAfterMs: 300 };
}

/** What was noted of a member is forgotten when its file is smaller, so that it may do that again at any time. */
export const databaseShrunk: Situation<QuorateWorld> = {
  reason: 'DatabaseShrunk',
  decide(world) {
    const { notes } = world;
    const last = notes?.defragmented;
    if (!last || isLarge(world, last.name) !== false) return undefined;
    const why = `member ${last.name}: its database file is as small as it can be`;
    const steps = [recordNotes(world, { ...notes, defragmented: undefined }, why)];
    return { message: why, about: [last.name], steps, requeueAfterMs: 100 };
  },
};

/** What there is to know while a database has reached its quota, and nothing worse has happened. */
function fullness(world: QuorateWorld) {
  const { voters } = world.membership;
  const alarms = voters.flatMap((member) => statusOf(world, member)?.alarms ?? []);
  const ids = [...new Set(alarms.flatMap(({ kind, memberId }) => (kind === 'NOSPACE' ? memberId : [])))];
  const quota = quotaOf(world);
  if (ids.length === 0 || quota === undefined || alarms.some(({ kind }) => kind === 'CORRUPT'))
    return undefined;
  const fileOf = (member: Member) =>
    statusOf(world, member)?.database ?? { sizeBytes: quota, inUseBytes: quota };
  return {
    /** Of the members whose alarms stand. */
    ids: ids.sort(),
    large: voters.filter((member) => isNearlyFull(fileOf(member).sizeBytes, quota)),
    isMuchFree: (member: Member) => fileOf(member).inUseBytes < quota * mostInUse(member.runs ?? ''),
  };
}

/**
 * Some database has reached its quota, and there is room again, or can be made. etcd itself never takes the alarm back. Nobody can
 * write meanwhile, so this is done in a cluster of any size.
 */
export const databaseFull: Situation<QuorateWorld> = {
  reason: 'DatabaseFull',
  decide(world) {
    const full = fullness(world);
    if (!full) return undefined;
    if (full.large.length === 0) {
      const why = 'every database has room again, so clients may write';
      return { message: why, steps: [disarm(world.membership, full.ids, why)], requeueAfterMs: 100 };
    }
    return full.large.every(full.isMuchFree)
      ? defragmented(world, full.large, 'it is full, and much of it is free')
      : undefined;
  },
};

/**
 * All members have the same keys, yet some count much as free and others do not. etcd counts what a compaction has freed only when
 * it writes next, and a full one writes no more. So one that was late with its compaction would look full for good.
 */
export const roomUncounted: Situation<QuorateWorld> = {
  reason: 'RoomUncounted',
  decide(world) {
    const full = fullness(world);
    const [id] = full?.ids ?? [];
    if (!full || !id || !world.membership.voters.some(full.isMuchFree)) return undefined;
    const about = full.large.filter((member) => !full.isMuchFree(member)).map(({ name }) => name);
    if (about.length === 0) return undefined;
    const why = `${about.join(', ')}: may have more room than is counted, as others have; a write makes etcd count again`;
    return { message: why, about, steps: [recount(world.membership, id, why)], requeueAfterMs: 15_000 };
  },
};

/** Of fewer than three members none is taken away for it: what is free in the file is used for new data in any case. */
export const databaseFragmented: Situation<QuorateWorld> = {
  reason: 'DatabaseFragmented',
  decide(world) {
    const { voters } = world.membership;
    if (voters.length < 3 || voters.some(({ pod }) => !pod?.ready)) return undefined;
    const members = voters.filter((member) => statusOf(world, member)?.isFragmented);
    if (!members.every(({ runs = '' }) => mayDefragment(runs))) return undefined;
    return defragmented(world, members, 'more than half of it is free');
  },
};
