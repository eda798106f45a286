import type { Template } from '../rules.ts';
import { seedNumbers } from '../state.ts';
import { claimOf, memberNumbers, podOf, type World } from '../world.ts';

/**
 * Members in groups, such as racks, or controllers and brokers. A member stays in the group that it was made for, and its pod and its
 * claim say which that is. A cluster without groups has one, which is `undefined`. Pure.
 */

type Group = string | undefined;

/** The group of this member. One that is not there yet joins the first group that lacks a member. */
export function groupOf(world: World, number: number): Group {
  const { notes, template } = world;
  const [claim, pod] = [claimOf(world, number), podOf(world, number)];
  if (claim || pod) return claim?.group ?? pod?.group;
  const seed = notes && !notes.formed ? seedNumbers(notes).indexOf(number) : -1;
  if (seed >= 0) return notes?.seedGroups?.[seed];
  return template.groups && (template.group ?? balanceOf(world).lacking[0]);
}

/** The same world, in which the next member joins this group. */
export const joining = <Where extends World>(world: Where, group: Group): Where => ({
  ...world,
  template: { ...world.template, group },
});

export interface Balance {
  /** The group of each member that is missing, in the order in which they are to be made. */
  lacking: Group[];
  /** The numbers of the members that their groups have too many, in order. They are the last of each. */
  surplus: number[];
}

/** Compares the members that are here, or have their data, with those that are wanted. Not for members without gaps. */
export function balanceOf(world: World): Balance {
  const { template } = world;
  const lacking: Group[] = [...(template.groups?.wanted ?? Array.from<Group>({ length: template.members }))];
  const surplus = memberNumbers(world).filter((number) => {
    const place = lacking.indexOf(groupOf(world, number));
    if (place >= 0) lacking.splice(place, 1);
    return place < 0;
  });
  return { lacking, surplus };
}

/** Whether clients come to this member. */
export function isForClients(world: World, number: number): boolean {
  const { forClients } = world.template.groups ?? {};
  return forClients === undefined || groupOf(world, number) === forClients;
}

/** The template with what the group of this member has of its own. */
export function withGroup(world: World, number: number): Template {
  const { template } = world;
  const group = groupOf(world, number);
  if (group === undefined) return template;
  const own = { ...template, ...template.groups?.own[group], group };
  return isForClients(world, number) ? own : { ...own, external: undefined };
}
