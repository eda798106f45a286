import { memberNumber } from '../names.ts';
import type { Template } from '../rules.ts';
import { withGroup } from '../spec/groups.ts';
import type { World } from '../world.ts';
import { withAddress } from './external-services.ts';

/** The template of one member: with what its group has of its own, and with its address outside as soon as that is known. Pure. */
export const templateFor = (world: World, number: number): Template =>
  withAddress({ ...world, template: withGroup(world, number) }, number);

/** The same, by its pod or its claim. */
export const templateOf = (world: World, { name }: { name: string }): Template =>
  templateFor(world, memberNumber(world.cluster.name, name) ?? 0);
