import { isDeepStrictEqual } from 'node:util';
import { memberHost, recordNotes } from '../../../members/index.ts';
import type { Step } from '../../../reconciler/contract.ts';
import type { Confirming, Position } from '../facts.ts';
import { copying, isLeading, type Leader, type Living, type Server, type World } from '../topology.ts';
import type { BeginAnew, Confirm, Follow, Lead, Process } from './index.ts';

/** Makes the steps of a plan that are about a primary and its replicas. Pure. */

export const processOf = ({ name, pod, said }: Living): Process => ({ name, ip: pod.ip ?? '', id: said.id });

export function noteLeader(world: World, leader: Leader, why: string): Step[] {
  const { notes } = world;
  if (!notes || isDeepStrictEqual(notes.leader, leader)) return [];
  return [recordNotes(world, { ...notes, leader }, why)];
}

/** As the notes have it when it begins to lead: nobody else is known to have its data. */
export const leaderAt = ({ name, claim }: Server, timeline: number): Leader => ({
  name,
  claim: claim?.uid ?? '',
  followers: {},
  timeline,
});

/** Who confirms writes, by the notes. None does where nobody may take over. */
export const confirmingOf = ({ followers, copies = 0 }: Leader): Confirming => ({
  count: copies,
  names: Object.keys(followers).sort(),
});

/** How many have to confirm a write, of so many that could: half of the others, so that as many may be lost. */
export const confirmationsFor = (members: number, names: string[]): number =>
  Math.min(Math.max(1, Math.floor(members / 2)), names.length);

export const turnAway = (server: Living, why: string): Step => ({
  step: 'turnAway',
  subject: server.name,
  why,
  args: processOf(server),
});

/** Begins a switchover, which `takingOver` completes. The replica with the most WAL is promoted, so the heir is turned away last. */
export function handOver(world: World, heir: Living, why: string): Step[] {
  const leader = world.notes?.leader;
  if (!leader) return [];
  const replicas = [...copying(world).filter(({ name }) => name !== heir.name), heir];
  return [
    ...noteLeader(world, { ...leader, heir: heir.name }, why),
    ...replicas.map((each) => turnAway(each, why)),
  ];
}

/** Whether replicas come to their primary with TLS alone: by then each of them takes it. */
export const copiesSecured = ({ template }: Pick<World, 'template'>): boolean =>
  template.tls?.members?.isOnly === true;

export function follow(world: World, server: Living, primary: Living): Step {
  const why = `${server.name}: copies ${primary.name}`;
  const host = memberHost(world.cluster, primary.number);
  const args: Follow = {
    ...processOf(server),
    primary: { ...processOf(primary), host },
    isSecured: copiesSecured(world),
  };
  return { step: 'follow', subject: server.name, why, args };
}

export function beginAnew(server: Living, primary: Living, isRestarted: boolean, why: string): Step {
  const args: BeginAnew = { ...processOf(server), primary: processOf(primary), isRestarted };
  return { step: 'beginAnew', subject: server.name, why, args };
}

export function lead(
  server: Living,
  position: Position,
  timeline: number,
  confirming: Confirming,
  why: string,
): Step {
  const args: Lead = { ...processOf(server), position, timeline, confirming };
  return { step: 'lead', subject: server.name, why, args };
}

/** Whoever takes over by these notes finds every write that was confirmed so. */
const covers = (noted: Confirming, { count, names }: Confirming): boolean =>
  noted.count === 0 || (noted.count <= count && names.every((name) => noted.names.includes(name)));

/**
 * Changes who confirms the primary's writes. While what was and what will be may both hold, the notes are true of either. Then the
 * primary is told, and the notes follow, in this pass or the next.
 */
export function confirmBy(world: World, primary: Living, names: string[], why: string): Step[] {
  const { notes, template } = world;
  const leader = notes?.leader;
  if (!leader) return [];
  const wanted: Confirming = { count: confirmationsFor(template.members, names), names: names.toSorted() };
  const [noted, present] = [confirmingOf(leader), primary.said.confirming];
  if (isDeepStrictEqual(noted, wanted) && isDeepStrictEqual(present, wanted)) return [];
  const note = ({ count, names: some }: Confirming): Step[] => {
    const { copies: _copies, ...rest } = leader;
    const uidOf = (name: string) => world.servers.find((server) => server.name === name)?.claim?.uid ?? '';
    const followers = Object.fromEntries(some.map((name) => [name, leader.followers[name] ?? uidOf(name)]));
    return noteLeader(
      world,
      count === 0 ? { ...rest, followers: {} } : { ...rest, followers, copies: count },
      why,
    );
  };
  const args: Confirm = { ...processOf(primary), confirming: wanted, seen: present };
  const confirm: Step = { step: 'confirm', subject: primary.name, why, args };
  if (covers(noted, present) && covers(noted, wanted)) return [confirm, ...note(wanted)];
  const count = Math.min(noted.count, present.count, wanted.count);
  return [
    note({ count, names: [...new Set([noted, present, wanted].flatMap((each) => each.names))].sort() }),
    confirm,
  ].flat();
}

/** What comes before this replica is taken away: no write waits for it, and nobody needs it to take over. */
export function without(world: World, server: Server): Step[] {
  const { primary } = world;
  if (!isLeading(primary)) return [];
  const names = copying(world)
    .filter((each) => each !== server)
    .map(({ name }) => name);
  const steps = confirmBy(world, primary, names, `writes are confirmed without ${server.name}`);
  // The notes may name it for as long as it is away. To write them now would fail where anything of the resource has changed meanwhile,
  // and then it would count again.
  return steps.slice(0, steps.findIndex(({ step }) => step === 'confirm') + 1);
}

export const restart = (server: Living, why: string): Step => ({
  step: 'restart',
  subject: server.name,
  why,
  disruptive: true,
  args: processOf(server),
});
