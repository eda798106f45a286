import { withAddress } from './external.ts';
import { withGroup } from './groups.ts';
import { memberNumber } from './names.ts';
import type { Template } from './rules.ts';
import type { World } from './world.ts';

/** The template of one member: with what its group has of its own, and with its address outside as soon as that is known. Pure. */
export const templateFor = (world: World, number: number): Template =>
  withAddress({ ...world, template: withGroup(world, number) }, number);

/** The same, by its pod or its claim. */
export const templateOf = (world: World, { name }: { name: string }): Template =>
  templateFor(world, memberNumber(world.cluster.name, name) ?? 0);
