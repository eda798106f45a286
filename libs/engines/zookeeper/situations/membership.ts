import {
  createMember,
  deleteMember,
  highestNumber,
  isTerminating,
  type PodFact,
  passwordLine,
  pvcOf,
  recordNumber,
  recordState,
  type Situation,
  type Step,
  votersRecordedBy,
} from '../../../sdk/plan.ts';
import { nextNumber, voterLine } from '../ids.ts';
import { type ZookeeperActions, zookeeperStep } from '../steps/builder.ts';
import type { NonVoterCheck, Reconfigure } from '../steps/index.ts';
import { byNumber, numberIn, type Voting, type World } from '../topology.ts';

/**
 * Changes the voters of the ensemble, by dynamic reconfiguration.
 *
 * - Scale-out: `scalingOut` creates a non-voter, and `joining` gives it a vote once it has synced.
 * - Replacement: the same. `joining` swaps the lost voter for the new member in one reconfig, so that fault tolerance does not drop
 *   in between.
 * - Scale-in: `leaving` takes a follower's vote, and `dismissing` deletes that member.
 *
 * ../runbook.ts lists all but `dismissing` after `waiting`. So they run only while every member is available, and do not check that.
 */

/** Makes `voters` the voter set. Stores the union of the old and new voters first, because the outcome may be unknown. */
function reconfigure(
  world: World,
  { ips, configuration, voters: before }: Voting,
  voters: string[],
  why: string,
): Step[] {
  const { notes, cluster, template, pods } = world;
  // Some members may not have the current password yet, so the request goes to one that has it, if there is one.
  const password = template.config?.text.split('\n').find((line) => line.startsWith(passwordLine));
  const withPassword = pods.find(
    ({ ip, config }) => ips.includes(ip ?? '') && config?.includes(password ?? ''),
  );
  const members = voters
    .map((name) => numberIn(world, name))
    .sort((a, b) => a - b)
    .map((number) => voterLine(cluster, number));
  const args: Reconfigure = { ip: withPassword?.ip ?? ips[0] ?? '', configuration, members };
  const reconfig = zookeeperStep('reconfigure', { why, args });
  const possible = [...new Set([...before, ...voters])].sort();
  if (!notes || notes.voters?.join() === possible.join()) return [reconfig];
  const whyRecorded = `recording the possible voters: ${possible.join(', ')}`;
  return [recordState(world, { ...notes, voters: possible }, whyRecorded), reconfig];
}

/** Deletes the pod and PVC. Each step first asks the servers again, and does not run if the member has become a voter. */
function dismiss(world: World, pod: PodFact, { ips }: Voting, why: string): Step[] {
  const { name } = pod;
  const evidence: NonVoterCheck = { voteless: { name, ips } };
  const claim = pvcOf(world, numberIn(world, name));
  return deleteMember<ZookeeperActions>({ pod, claim }, why, evidence);
}

/** A surplus non-voter is safe to delete, whether or not it is available. */
export const dismissing: Situation<World> = {
  reason: 'Leaving',
  decide(world) {
    const { pods, voting, template } = world;
    const staying = pods.filter(({ deleting }) => !deleting).sort(byNumber(world));
    if (!voting || staying.length <= template.members) return undefined;
    const pod = staying.findLast(({ name }) => !voting.voters.includes(name));
    if (!pod) return undefined;
    // A ready non-voter serves clients too, so it does not stop while another member is terminating.
    const ending = pod.ready && pods.find((other) => other !== pod && isTerminating(other));
    if (ending)
      return {
        message: `${pod.name} is deleted once ${ending.name} has terminated`,
        about: [pod.name, ending.name],
        requeueAfterMs: 500,
      };
    const why = `${pod.name}: ${staying.length} members, ${template.members} wanted; deleting this non-voter`;
    return { message: why, steps: dismiss(world, pod, voting, why), requeueAfterMs: 500 };
  },
};

/** The voter set cannot be queried without a quorum, so it is stored in advance. */
export const votersNoted = votersRecordedBy<World>(({ voting }) => voting?.voters);

/**
 * Gives a non-voter its vote, and removes the voters that have no pod. The member has synced, since all members are available. A
 * voter without a pod has lost its data, because `returning` would have recreated the pod on its PVC.
 */
export const joining: Situation<World> = {
  reason: 'Joining',
  decide(world) {
    const { pods, voting } = world;
    const names = pods.map(({ name }) => name);
    const joiner = names.find((name) => !voting?.voters.includes(name));
    if (!voting || joiner === undefined) return undefined;
    const staying = voting.voters.filter((name) => names.includes(name));
    const gone = voting.voters.filter((name) => !names.includes(name));
    const instead = gone.length > 0 ? ` in place of ${gone.join(', ')}, whose data is lost` : '';
    const why = `${joiner}: synced; adding it as a voter${instead}`;
    return {
      message: why,
      about: [joiner],
      steps: reconfigure(world, voting, [...staying, joiner], why),
      requeueAfterMs: 500,
    };
  },
};

/** Adds one member at a time, pointing it at the existing voters. */
export const scalingOut: Situation<World> = {
  reason: 'Growing',
  decide(world) {
    const { pods, voting, template } = world;
    if (!voting || pods.length >= template.members) return undefined;
    const present = pods.map(({ name }) => numberIn(world, name));
    // Server IDs wrap around (../ids.ts), so the new member must not get the ID of a present member or of a lost voter.
    const taken = [...present, ...voting.voters.map((name) => numberIn(world, name))];
    const next = nextNumber(highestNumber(world), taken);
    const why = `it has ${pods.length} of ${template.members} members`;
    return {
      message: why,
      steps: [...recordNumber(world, next), ...createMember(world, next, present, why)],
      requeueAfterMs: 500,
    };
  },
};

/**
 * Removes the vote of the newest surplus follower, which `dismissing` then deletes. Also removes lost voters that need
 * no replacement.
 */
export const leaving: Situation<World> = {
  reason: 'Leaving',
  decide(world) {
    const { pods, voting, template, facts } = world;
    if (!voting) return undefined;
    const isFollower = ({ name }: PodFact) => {
      const answer = facts.members[name];
      return answer?.ok === true && answer.value.role === 'follower';
    };
    const isSurplus = pods.length > template.members;
    const surplus = isSurplus ? pods.toSorted(byNumber(world)).findLast(isFollower) : undefined;
    const voters = voting.voters.filter(
      (name) => name !== surplus?.name && pods.some((pod) => pod.name === name),
    );
    if (voters.length === voting.voters.length || voters.length === 0) return undefined;
    const removed = voting.voters.filter((name) => !voters.includes(name)).join(', ');
    const why = `removing ${removed} from the voters, because spec.members is ${template.members}`;
    return {
      message: why,
      ...(surplus && { about: [surplus.name] }),
      steps: reconfigure(world, voting, voters, why),
      requeueAfterMs: 500,
    };
  },
};
