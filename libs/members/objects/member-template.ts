import { memberNumber } from '../names.ts';
import type { Template } from '../rules.ts';
import { withGroup } from '../spec/groups.ts';
import type { World } from '../world.ts';
import { withAddress } from './external-services.ts';

/** One member's template, with its group's overrides and its external address once known. Pure. */
export const templateFor = (world: World, number: number): Template =>
  withAddress({ ...world, template: withGroup(world, number) }, number);

/** As `templateFor`, by pod or PVC. */
export const templateOf = (world: World, { name }: { name: string }): Template =>
  templateFor(world, memberNumber(world.cluster.name, name) ?? 0);
