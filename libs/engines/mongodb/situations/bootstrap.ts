import { memberName, recordNotes, type Situation } from '../../../members/index.ts';
import { mendUnformed } from '../../../members/objects/ensure.ts';
import { notBegunWith } from '../../../members/situations/bootstrap.ts';
import { seedNumbers } from '../../../members/state.ts';
import { createMember } from '../../../members/steps/plan.ts';
import { initiate, setPassword } from '../steps/plan.ts';
import { isLiving, type World } from '../topology.ts';

/** How a replica set begins: with one member, which leads at once. All others join it. */

export const notBegun = notBegunWith<World>(() => 1);

export const forming: Situation<World> = {
  reason: 'Forming',
  decide(world) {
    const { notes, members, cluster } = world;
    if (!notes || notes.formed) return undefined;
    const [number = notes.lastNumber] = seedNumbers(notes);
    const name = memberName(cluster.name, number);
    const first = members.find((member) => member.number === number);
    if (!first?.pod) {
      const why = 'the replica set begins with it';
      return { message: `${name} is started: ${why}`, steps: createMember(world, number, undefined, why) };
    }
    if (isLiving(first) && first.said.state === 'new') {
      const why = `${name}: becomes a replica set of one member, which others join`;
      return { message: why, steps: [initiate(world, first, why)], requeueAfterMs: 200 };
    }
    if (!isLiving(first) || first.said.state !== 'primary')
      return {
        message: `waiting until ${name} takes writes`,
        about: [name],
        steps: mendUnformed(world),
        requeueAfterMs: 500,
      };
    const why = `${name} takes writes: the replica set has formed`;
    return {
      message: why,
      steps: [...setPassword(world, first), recordNotes(world, { ...notes, formed: true }, why)],
      requeueAfterMs: 100,
    };
  },
};
