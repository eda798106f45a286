import { labels } from '../../../kube/object.ts';
import { signOfLife } from '../../../members/auth/refusals.ts';
import { type Decided, giveRole, type Situation, takeRole } from '../../../members/index.ts';
import { whyLeaving } from '../../../members/nodes/state.ts';
import type { Blocked } from '../../../reconciler/blocked.ts';
import { isAhead, type Position } from '../facts.ts';
import { roles } from '../rules.ts';
import { confirmationsFor, lead, leaderAt, noteLeader, turnAway } from '../steps/plan.ts';
import {
  hasReturned,
  isLeading,
  isLiving,
  type Leader,
  type Living,
  namesOf,
  type Server,
  type World,
} from '../topology.ts';

/**
 * Who leads. PostgreSQL elects nobody, so Quorate does, and cannot always reach who led before. It need not: a write is confirmed
 * when `copies` of the followers have it. Turn away so many of them that fewer are left, and the old primary never confirms a
 * write again, wherever it is; and among those that were turned away is one that has all that was ever confirmed.
 */

/** One that copies nobody, and has replayed all that it has. */
type Settled = Living & { said: { position: Position } };

const isSettled = (server: Living): server is Settled => server.said.position !== null;

/** Another one leads than is noted: somebody has put earlier notes back, or promoted it by hand. */
export const leaderOutdated: Situation<World> = {
  reason: 'PrimaryChanged',
  decide(world) {
    const { primary, replicas, notes } = world;
    if (!notes?.formed || isLeading(primary)) return undefined;
    const found = replicas
      .filter(isLeading)
      .find(({ name, pod }) => pod.role === roles.primary || primary?.said?.follows === name);
    if (!found) return undefined;
    const why = `${found.name} leads, and not the one that is noted`;
    const steps = noteLeader(world, leaderAt(found, (notes.leader?.timeline ?? 0) + 1), why);
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/** A terminating primary shuts down as soon as its replicas are detached, before one of them is promoted. */
const isPlanned = ({ primary, notes }: World): boolean =>
  isLeading(primary) ||
  (notes?.leader?.heir !== undefined && primary?.pod?.deleting === true && primary.pod.hasPreStop === true);

/** The primary is lost, or hands over because it is to restart. */
export const takingOver: Situation<World> = {
  reason: 'PrimaryLost',
  decide(world) {
    const { primary, replicas, notes } = world;
    const leader = notes?.leader;
    if (!notes?.formed) return undefined;
    if (!leader)
      return isLeading(primary) ? undefined : chosenByPerson(world, 'the notes do not say who leads');
    const { name, heir, ...rest } = leader;
    const isHandingOver = isLeading(primary);
    if (isHandingOver && heir === undefined) return undefined;
    const heirs = heirsOf(replicas, leader);
    const hearing = replicas.find(({ said }) => said?.isLinked && said.follows === name);
    // One that is to end lets no client in any more, and may write for minutes before it does.
    const isEnding = primary?.pod?.deleting === true && typeof heirs !== 'string';
    const alive = signOfLife(world, name);
    if (alive) return wait(alive, [name], 1000);
    if (hearing && !isHandingOver && !isEnding)
      return wait(`${name} does not answer, but ${hearing.name} hears it`, [name], 250);

    if (typeof heirs === 'string') {
      if (!isHandingOver) return withoutHeir(world, name, heirs);
      const why = `${name} goes on leading: ${heirs}`;
      return { message: why, steps: noteLeader(world, { name, ...rest }, why), requeueAfterMs: 100 };
    }
    const cause = isPlanned(world) ? 'is to restart' : 'is lost';
    const attached = heirs.filter((server) => !isSettled(server));
    if (attached.length > 0) {
      const why = `${name} ${cause}: nobody copies it any more, so that it confirms nothing`;
      return {
        message: why,
        about: [name],
        steps: attached.map((server) => turnAway(server, `detaching ${server.name} to fence ${name}`)),
        requeueAfterMs: 100,
      };
    }
    return promoted(world, heirs.filter(isSettled), `${name}, which ${cause}`);
  },
};

/** The same as planned, which no alert should take for a loss. */
export const handingOver: Situation<World> = {
  reason: 'Switchover',
  decide: (world) => (isPlanned(world) ? takingOver.decide(world) : undefined),
};

/** The one that has most has all that was confirmed. */
function promoted(world: World, heirs: Settled[], before: string): Decided {
  const isLeaving = ({ pod }: Settled) => Number(whyLeaving(world, pod) !== undefined);
  const leadOf = (a: Settled, b: Settled) => Number(isAhead(a.said.position, b.said.position));
  const [best, ...others] = heirs.toSorted(
    (a, b) => leadOf(b, a) - leadOf(a, b) || isLeaving(a) - isLeaving(b),
  );
  if (!best) throw new Error('nobody can take over');
  const why = `${best.name} takes over from ${before}: it has all that was confirmed`;
  return {
    message: why,
    steps: [
      // What was seen of them may be of a moment when one was just turning back.
      ...others.map((server) => turnAway(server, `${server.name}: still copies nobody`)),
      ...begin(world, best, others, why),
    ],
    requeueAfterMs: 100,
  };
}

/** First clients find no other any more; then it is noted, and leads. Its writes wait until one of the others has them. */
function begin(world: World, server: Settled, others: Server[], why: string) {
  const { notes, template } = world;
  const { position } = server.said;
  const timeline = Math.max(notes?.leader?.timeline ?? 1, position.timeline) + 1;
  const names = others.map(({ name }) => name).sort();
  const confirming = { count: confirmationsFor(template.members, names), names };
  return [
    ...takeRole(world, roles.primary, [server.pod]),
    ...noteLeader(world, leaderAt(server, timeline), why),
    lead(server, position, timeline, confirming, why),
    ...giveRole(roles.primary, server.pod),
  ];
}

const wait = (message: string, about: string[], requeueAfterMs: number) => ({
  message,
  about,
  requeueAfterMs,
});

/** So many of those that confirmed its writes that no confirmed one is missing; or why there are not. */
function heirsOf(replicas: Server[], { followers, copies }: Leader): Living[] | string {
  if (copies === undefined) return 'no other has all its data';
  const names = Object.keys(followers).sort();
  const heirs = replicas
    .filter(isLiving)
    .filter(({ name, said, pod }) => names.includes(name) && !said.isPrimary && !pod.deleting);
  if (heirs.length >= names.length - copies + 1) return heirs;
  const missing = names.filter((name) => !heirs.some((server) => server.name === name));
  return `${missing.join(', ')} may have writes that no other has`;
}

/** Then it is the one that has all the data itself. */
function withoutHeir(world: World, name: string, obstacle: string): Decided {
  const { primary } = world;
  if (isLiving(primary)) {
    const why = `${name} leads: it has its data, and ${obstacle}`;
    const steps = isSettled(primary) ? begin(world, primary, [], why) : [turnAway(primary, why)];
    return { message: why, steps, requeueAfterMs: 100 };
  }
  if (primary && hasReturned(primary)) {
    const message = `waiting for ${name}, which is to lead: ${obstacle}`;
    // It may never return: then a person can choose one of the others, if any is there.
    const chosen = world.replicas.some(isLiving) ? chosenByPerson(world, message) : { message };
    return { ...chosen, about: [name], requeueAfterMs: 1000 };
  }
  return chosenByPerson(world, `${name} is gone with its data, and ${obstacle}`);
}

/** A label that only a person can have put there says who leads; where the notes were lost, it is that of before. */
function chosenByPerson(world: World, evidence: string): Decided {
  const { servers, notes } = world;
  const [one, ...others] = servers.filter(isLiving).filter(({ pod }) => pod.role === roles.primary);
  if (one && others.length === 0 && one.claim?.uid !== notes?.leader?.claim) {
    const why = `${one.name} is to lead: its label ${labels.role} says so`;
    const steps = noteLeader(world, leaderAt(one, (notes?.leader?.timeline ?? 0) + 1), why);
    return { message: why, steps, requeueAfterMs: 100 };
  }
  const blocked: Blocked = {
    rule: 'a server that may lack confirmed writes leads only when a person says so',
    evidence,
    action: `look what each has (${namesOf(servers)}), and choose: kubectl label pod NAME ${labels.role}=${roles.primary} --overwrite`,
  };
  return { message: evidence, blocked, requeueAfterMs: 5000 };
}
