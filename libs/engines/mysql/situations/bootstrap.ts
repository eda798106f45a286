import { isEnding } from '../../../members/facts/facts.ts';
import { memberName, recordNotes, type Situation } from '../../../members/index.ts';
import { mendServices, mendUnformed } from '../../../members/objects/ensure.ts';
import { notBegunWith } from '../../../members/situations/bootstrap.ts';
import { seedNumbers } from '../../../members/state.ts';
import { createMember, recordNumber } from '../../../members/steps/plan.ts';
import { highestNumber } from '../../../members/world.ts';
import { isServing } from '../facts.ts';
import { beginGroup, joinGroup, leaderWith } from '../steps/plan.ts';
import { isLiving, type World } from '../topology.ts';

/** How a cluster begins, and how members come. */

/** Only one begins a group. All others join it, and get its data. */
export const notBegun = notBegunWith<World>(() => 1);

export const forming: Situation<World> = {
  reason: 'Forming',
  decide(world) {
    const { notes, servers, cluster } = world;
    if (!notes || notes.formed) return undefined;
    const [number = notes.lastNumber] = seedNumbers(notes);
    const name = memberName(cluster.name, number);
    const first = servers.find((server) => server.number === number);
    if (!first?.pod) {
      const why = 'the cluster begins with it';
      return { message: `${name} is started: ${why}`, steps: createMember(world, number, undefined, why) };
    }
    const services = mendUnformed(world);
    if (!isLiving(first) || first.said.isBusy)
      return {
        message: `waiting until ${name} answers`,
        about: [name],
        steps: services,
        requeueAfterMs: 500,
      };
    if (!isServing(first.said)) {
      const why = `${name} begins the group`;
      return { message: why, steps: [...services, beginGroup(world, first, [], why)], requeueAfterMs: 200 };
    }
    const why = `${name} takes writes: the cluster has formed`;
    return {
      message: why,
      steps: [
        recordNotes(world, { ...notes, formed: true, leader: leaderWith(first, []) }, why),
        ...mendServices(world, true),
      ],
      requeueAfterMs: 100,
    };
  },
};

/** Their pods come all at once, and then they join one after another. */
export const growing: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { servers, template, primary } = world;
    const missing = template.members - servers.length;
    if (missing <= 0 || !primary) return undefined;
    const last = highestNumber(world);
    const numbers = Array.from({ length: missing }, (_, index) => last + 1 + index);
    const why = `${servers.length} members, ${template.members} wanted`;
    return {
      message: why,
      steps: [
        ...recordNumber(world, last + missing),
        ...numbers.flatMap((number) => createMember(world, number, undefined, why)),
      ],
      requeueAfterMs: 500,
    };
  },
};

/** For so long one member tries to join, until it is the turn of another one, in milliseconds. */
const turnMs = 20_000;

/** One at a time: each may copy all data of another one. Whoever cannot join does not keep the others out. */
export const joining: Situation<World> = {
  reason: 'MemberJoining',
  decide(world) {
    const { servers, primary, template } = world;
    if (!primary) return undefined;
    const living = servers.filter(isLiving);
    if (living.some(({ said }) => said.isBusy || said.state === 'recovering')) return undefined;
    const isSurplus = servers.length > template.members;
    // Whoever has data has less to get.
    const able = living
      .filter(({ said }) => said.state === 'offline')
      // A process that is about to end would be missed by the group, which may need it for its majority.
      .filter(({ pod }) => !isEnding(pod))
      .filter(({ said }) => said.has !== '' || !isSurplus)
      // While the group still waits for the process that it was before, nobody knows whether it keeps its majority.
      .filter(({ name }) => !primary.said.group.some((peer) => peer.name === name))
      .sort((a, b) => Number(a.said.has === '') - Number(b.said.has === ''));
    const server = able[Math.floor(world.nowMs / turnMs) % able.length];
    if (!server) return undefined;
    const why = `${server.name}: joins the group of ${primary.name}${server.said.has === '' ? ', and copies its data' : ''}`;
    return { message: why, steps: [joinGroup(world, server, primary, why)], requeueAfterMs: 500 };
  },
};
