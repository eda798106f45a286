import { labels } from '../../../../kube/object.ts';
import { signOfLife } from '../../../../members/auth/refusals.ts';
import { type Decided, giveRole, recordNotes, type Situation, takeRole } from '../../../../members/index.ts';
import { mendServices } from '../../../../members/objects/ensure.ts';
import type { Blocked } from '../../../../reconciler/blocked.ts';
import { hasReturned, type Node, namesOf } from '../../topology.ts';
import { lead, leaderAt, noteLeader, primaryRole, turnAway } from '../steps/plan.ts';
import {
  copying,
  follows,
  followsNobody,
  heardBy,
  isLeading,
  isServer,
  type Leader,
  type Server,
  type World,
} from '../topology.ts';

/** Who leads. No server ever begins to by itself: it is noted here first, and then told. */

/** Nobody has any data yet, so whoever is there may lead. */
export const forming: Situation<World> = {
  reason: 'Forming',
  decide(world) {
    const { notes, ring, primary } = world;
    if (!notes || notes.formed || isLeading(primary)) return undefined;
    const living = ring.nodes.filter(isServer).filter(({ pod }) => !pod.deleting);
    const first = living.find(followsNobody);
    if (living.length < notes.seeds || !first)
      return {
        message: `${living.length} of ${notes.seeds} servers answer`,
        steps: mendServices(world, false),
        requeueAfterMs: 500,
      };
    const why = `${first.name} is the first to lead: all are there`;
    return { message: why, steps: lead(world, first, why), requeueAfterMs: 100 };
  },
};

/** Clients may come when all copy the primary: from then on there is data to lose. */
export const formed: Situation<World> = {
  reason: 'Forming',
  decide(world) {
    const { notes, primary, replicas } = world;
    if (!notes || notes.formed) return undefined;
    const late = replicas.filter((node) => !copying(world).some((each) => each === node));
    if (late.length > 0)
      return wait(`waiting until ${namesOf(late)} copy ${primary?.name}`, namesOf(late).split(', '), 500);
    const why = `${primary?.name} leads, and all others copy it`;
    const steps = [recordNotes(world, { ...notes, formed: true }, why), ...mendServices(world, true)];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/**
 * Another one leads than is noted: it was handed over to, or somebody has put earlier notes back. Then it has the label, which is
 * taken off before another one leads; or the one that is noted was told to copy it.
 */
export const leaderOutdated: Situation<World> = {
  reason: 'PrimaryChanged',
  decide(world) {
    const { primary, replicas, notes } = world;
    if (!notes?.formed || isLeading(primary)) return undefined;
    const heir = replicas.find(
      (node) =>
        (isLeading(node) && (node.pod.role === primaryRole || node.name === notes.leader?.heir)) ||
        (primary !== undefined && follows(primary, node)),
    );
    if (!heir) return undefined;
    const why = `${heir.name} leads, and not the one that is noted`;
    const found = isLeading(heir)
      ? [...takeRole(world, primaryRole, [heir.pod]), ...giveRole(primaryRole, heir.pod)]
      : [];
    const steps = [...noteLeader(world, leaderAt(heir), why), ...found];
    return { message: why, steps, requeueAfterMs: 100 };
  },
};

/**
 * The primary is lost, or was started again. What it has confirmed with a copy is at one of its replicas, so all that it may
 * have had are turned away from it first: then none confirms anything any more, and the one that has most has it all. A
 * primary that cannot be asked takes no writes as soon as it has missed them, and only then another one leads.
 */
export const primaryLost: Situation<World> = {
  reason: 'PrimaryLost',
  decide(world) {
    const { primary, replicas, notes } = world;
    const leader = notes?.leader;
    if (!notes?.formed || isLeading(primary)) return undefined;
    if (!leader) return chosenByPerson(world, 'the notes do not say who leads');
    const { name } = leader;
    const alive = signOfLife(world, name);
    if (alive) return wait(alive, [name], 1000);
    const hearing = heardBy(primary, replicas);
    if (hearing) return wait(`${name} does not answer, but ${hearing.name} hears it`, [name], 1000);

    const heirs = heirsOf(replicas, leader);
    if (typeof heirs === 'string') return withoutHeir(world, name, heirs);
    const attached = heirs.filter((node) => !followsNobody(node));
    if (attached.length > 0) {
      const why = `${name} is lost: nobody copies it any more, so that it confirms nothing`;
      const steps = attached.map((node) => turnAway(node, why));
      return { message: why, about: [name], steps, requeueAfterMs: 200 };
    }
    // Its pod may be gone, and its process not: whoever deletes a pod by force does not wait for that.
    if (!primary?.said && !heirs.every(({ said }) => said.copy.isApart))
      return wait(`${name} is lost: waiting until it takes no writes, wherever it is`, [name], 500);
    const [best] = heirs
      .filter(({ said }) => said.copy.history === leader.history)
      .sort((a, b) => (b.said.copy.offset ?? 0) - (a.said.copy.offset ?? 0));
    if (!best) return withoutHeir(world, name, 'no other has all its data');
    const why = `${best.name} takes over from ${name}, which is lost: it has all that was confirmed with a copy`;
    return { message: why, about: [name], steps: lead(world, best, why), requeueAfterMs: 100 };
  },
};

const wait = (message: string, about: string[], requeueAfterMs: number) => ({
  message,
  about,
  requeueAfterMs,
});

/** All that may have confirmed writes to it; or why nobody can take over. */
function heirsOf(replicas: Node[], { followers, history }: Leader): Server[] | string {
  if (history === undefined) return 'no other has all its data';
  const heirs = replicas
    .filter(isServer)
    .filter(({ name, said }) => followers[name] === said.id && said.of !== null);
  const missing = Object.keys(followers)
    .filter((name) => !heirs.some((node) => node.name === name))
    .sort();
  return missing.length > 0 ? `${missing.join(', ')} may have writes that no other has` : heirs;
}

/** Then it is the one that has all the data itself. */
function withoutHeir(world: World, name: string, obstacle: string): Decided {
  const { primary, replicas, notes } = world;
  const heir = replicas.find((node) => node.name === notes?.leader?.heir);
  if (heir && hasReturned(heir) && !heir.said)
    return waitFor(world, heir, `waiting for ${heir.name}: it may have taken over from ${name}`);
  if (heir && followsNobody(heir))
    return chosenByPerson(world, `${name} and ${heir.name} were lost while one took over from the other`);
  if (isServer(primary) && followsNobody(primary)) {
    const why = `${name} leads: it has its data, and ${obstacle}`;
    return { message: why, steps: lead(world, primary, why), requeueAfterMs: 100 };
  }
  if (primary && hasReturned(primary) && !primary.said)
    return waitFor(world, primary, `waiting for ${name}, which is to lead: ${obstacle}`);
  const fate = primary?.said ? 'was told to copy another one, which is gone' : 'is gone with its data';
  return chosenByPerson(world, `${name} ${fate}, and ${obstacle}`);
}

/** It may never return: then a person can choose one of the others, if any is there. */
const waitFor = (world: World, { name }: Node, message: string): Decided => ({
  ...(world.ring.nodes.some(isServer) ? chosenByPerson(world, message) : { message }),
  about: [name],
  requeueAfterMs: 1000,
});

/** A label that only a person can have put there says who leads; where the notes were lost, it is that of before. */
function chosenByPerson(world: World, evidence: string): Decided {
  const { ring } = world;
  const chosen = ring.nodes.filter(isServer).filter(({ pod }) => pod.role === primaryRole);
  const [one] = chosen;
  if (one && chosen.length === 1) {
    const why = `${one.name} is to lead: its label ${labels.role} says so`;
    const apart = isLeading(one) || followsNobody(one) ? [] : [turnAway(one, why)];
    return { message: why, steps: [...apart, ...noteLeader(world, leaderAt(one), why)], requeueAfterMs: 100 };
  }
  const blocked: Blocked = {
    rule: 'a server that may lack confirmed writes leads only when a person says so',
    evidence,
    action: `look what each has (${namesOf(ring.nodes)}), and choose: kubectl label pod NAME ${labels.role}=${primaryRole}; or restore a backup`,
  };
  return { message: evidence, blocked, requeueAfterMs: 5000 };
}
