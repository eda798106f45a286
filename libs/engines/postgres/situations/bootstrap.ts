import { isKept, memberName, recordNotes, type Situation } from '../../../members/index.ts';
import { mendServices, mendUnformed } from '../../../members/objects/ensure.ts';
import { notBegunWith } from '../../../members/situations/bootstrap.ts';
import { configTaken, hasEnded } from '../../../members/situations/config.ts';
import { seedNumbers } from '../../../members/state.ts';
import type { TakeConfig } from '../../../members/steps/config.ts';
import { createMember, recordNumber } from '../../../members/steps/plan.ts';
import { highestNumber } from '../../../members/world.ts';
import type { Step } from '../../../reconciler/contract.ts';
import { leaderAt } from '../steps/plan.ts';
import { isLeading, type World } from '../topology.ts';

/** How a cluster begins, and how members come. */

/** Only one begins with an empty database. All others get what it has. */
export const notBegun = notBegunWith<World>(() => 1);

/** Whoever does not answer gets them later. Those that have a certificate turn to another mode of TLS with them. */
export const settingsTaken: Situation<World> = {
  reason: configTaken.reason,
  decide(world) {
    const { pods, facts, template } = world;
    const decided = configTaken.decide({
      ...world,
      pods: pods.filter((pod) => hasEnded(pod) || facts.members[pod.name]?.ok),
    });
    const { tls } = template;
    const hasCertificate = ({ subject }: Step) => pods.some((pod) => pod.name === subject && pod.tls);
    if (!decided?.steps || !tls) return decided;
    const steps = decided.steps.map((step) =>
      hasCertificate(step) ? { ...step, args: { ...(step.args as TakeConfig), tls } } : step,
    );
    return { ...decided, steps };
  },
};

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
      const { binding } = world.facts;
      // An earlier pod may have left a binding Secret without the CA that this one needs.
      const steps = [
        ...(binding?.ok && binding.value?.state === 'outdated' ? mendUnformed(world) : []),
        ...createMember(world, number, 'first', why),
      ];
      return { message: `${name} is started: ${why}`, steps };
    }
    if (!isLeading(first))
      return {
        message: `waiting until ${name} takes writes`,
        about: [name],
        // It may be for want of other settings.
        steps: [...mendUnformed(world), ...(settingsTaken.decide(world)?.steps ?? [])],
        requeueAfterMs: 500,
      };
    const why = `${name} takes writes: the cluster has formed`;
    const formed = { ...notes, formed: true, leader: leaderAt(first, 1) };
    return {
      message: why,
      steps: [recordNotes(world, formed, why), ...mendServices(world, true)],
      requeueAfterMs: 100,
    };
  },
};

/** Whoever has its data returns, with whatever it was. */
export const returning: Situation<World> = {
  reason: 'Returning',
  decide(world) {
    const missing = world.servers.filter(({ pod, claim }) => !pod && isKept(claim));
    if (missing.length === 0) return undefined;
    const why = 'its claim keeps its data, so it returns';
    return {
      message: `${missing.length} members have no pod: ${why}`,
      steps: missing.flatMap(({ number }) => createMember(world, number, 'later', why)),
    };
  },
};

/** All at once: each copies the primary by itself. */
export const growing: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { servers, template } = world;
    const missing = template.members - servers.length;
    if (missing <= 0 || !isLeading(world.primary)) return undefined;
    const last = highestNumber(world);
    const numbers = Array.from({ length: missing }, (_, index) => last + 1 + index);
    const why = `${servers.length} members, ${template.members} wanted`;
    return {
      message: why,
      steps: [
        ...recordNumber(world, last + missing),
        ...numbers.flatMap((number) => createMember(world, number, 'later', why)),
      ],
      requeueAfterMs: 500,
    };
  },
};
