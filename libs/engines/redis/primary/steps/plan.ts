import { isDeepStrictEqual } from 'node:util';
import { giveRole, recordNotes, takeRole } from '../../../../members/index.ts';
import type { Step } from '../../../../reconciler/contract.ts';
import type { Node } from '../../topology.ts';
import { copying, type Leader, type Server, type World } from '../topology.ts';
import type { CopyPrimary, Lead, LetLead, NeedCopies, Process } from './index.ts';

/** Makes the steps of a plan that are about a primary and its replicas. Pure. */

/** What clients look for: the label of the primary, and the end of its service's name. */
export const primaryRole = 'primary';

const processOf = ({ pod, said }: Server): Process => ({ ip: pod.ip ?? '', id: said.id });

export function noteLeader(world: World, leader: Leader, why: string): Step[] {
  const { notes } = world;
  if (!notes || isDeepStrictEqual(notes.leader, leader)) return [];
  return [recordNotes(world, { ...notes, leader }, why)];
}

/** As the notes have it when it begins to lead. */
export const leaderAt = ({ name, claim }: Node): Leader => ({ name, claim: claim?.uid ?? '', followers: {} });

/** The same leader, while no other is known to have its data. */
export const aloneAs = ({ name, claim, followers }: Leader): Leader => ({ name, claim, followers });

/**
 * Lets a server lead that copies nobody. First clients find no other any more: a label that outlived the note would look like
 * the choice of a person. Then it is noted, leads, and is found.
 */
export function lead(world: World, node: Server, why: string): Step[] {
  const args: Lead = { ...processOf(node), offset: node.said.copy.offset };
  return [
    ...takeRole(world, primaryRole, [node.pod]),
    ...noteLeader(world, leaderAt(node), why),
    { step: 'lead', subject: node.name, why, args },
    ...(world.notes?.formed ? giveRole(primaryRole, node.pod) : []),
  ];
}

export const turnAway = (node: Server, why: string): Step => ({
  step: 'turnAway',
  subject: node.name,
  why,
  args: processOf(node),
});

export function copyPrimary(node: Server, primary: Server, why: string): Step {
  const args: CopyPrimary = { ...processOf(node), from: processOf(primary) };
  return { step: 'copyPrimary', subject: node.name, why, args, disruptive: true };
}

/** From then on it takes no write that no other would have, and one of these may take over. */
export function needCopies(world: World, primary: Server, leader: Leader, why: string): Step[] {
  const args: NeedCopies = { ...processOf(primary), copies: copying(world).map(processOf) };
  return [
    { step: 'needCopies', subject: primary.name, why, args },
    ...noteLeader(world, { ...aloneAs(leader), history: primary.said.copy.history }, why),
  ];
}

/** The other way round: nobody may take over any more before it takes writes that no other has. */
export function goOnAlone(world: World, primary: Server, leader: Leader, why: string): Step[] {
  const args: NeedCopies = { ...processOf(primary), copies: [] };
  return [
    ...noteLeader(world, aloneAs(leader), why),
    ...(primary.said.copy.needsCopies || leader.history !== undefined
      ? [{ step: 'needCopies', subject: primary.name, why, args }]
      : []),
  ];
}

/** A replica takes over in order. It is noted as the leader when it is. */
export function letLead(world: World, primary: Server, heir: Server, leader: Leader, why: string): Step[] {
  const args: LetLead = { ...processOf(primary), to: processOf(heir) };
  return [
    ...takeRole(world, primaryRole),
    ...noteLeader(world, { ...aloneAs(leader), heir: heir.name }, why),
    { step: 'letLead', subject: heir.name, why, args, disruptive: true },
  ];
}
