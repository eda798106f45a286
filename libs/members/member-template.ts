import { memberNumber } from './names.ts';
import { withAddress } from './network/external-services.ts';
import { withGroup } from './objects/groups.ts';
import { restoredSnapshots, snapshotOf } from './objects/snapshot-source.ts';
import type { Template } from './rules.ts';
import { logVolume } from './spec/volumes.ts';
import { pvcOf, type World } from './world.ts';

/** One member's template, with its group's overrides and its external address once known. Pure. */
export function templateFor(world: World, number: number): Template {
  const ofGroup = withLeavingLog(world, number, withGroup(world, number));
  const template = withAddress({ ...world, template: ofGroup }, number);
  return world.rules.extraEndpoints?.templateFor(world, number, template) ?? template;
}

/** A member keeps its log volume until it has moved the log back. So does one that restores a snapshot of such a volume. */
function withLeavingLog(world: World, number: number, template: Template): Template {
  const restored = snapshotOf(restoredSnapshots(world), logVolume.name);
  const isLeaving = world.rules.logFiles && !template.volumes && (pvcOf(world, number)?.needs || restored);
  return isLeaving
    ? { ...template, volumes: [{ ...logVolume, claim: (restored && template.claim) ?? {}, isLeaving: true }] }
    : template;
}

/** As `templateFor`, by pod or PVC. */
export const templateOf = (world: World, { name }: { name: string }): Template =>
  templateFor(world, memberNumber(world.cluster.name, name) ?? 0);
