import type { Decision } from '../../reconciler/decision.ts';
import { type Difference, differences, isFields, isNoise, readable } from './differences.ts';
import type { Change } from './objects.ts';

/** The subjects of a reconcile, and what its facts say about them. Pure. */

export interface Found {
  name: string;
  /** The parts of the facts that contain it. */
  among: string[];
  /** The lists of the facts that lack it. */
  notAmong: string[];
}

/** `example-1` of `pod/example-1` */
export const bareName = ({ object }: Pick<Change, 'object'>): string => object.slice(object.indexOf('/') + 1);

/** The subjects of a reconcile. The cluster's own name is omitted, because many objects share it. */
export function namesIn(cluster: string, { plan, steps }: Decision): string[] {
  const names = [...(plan?.about ?? []), ...steps.flatMap(({ subject }) => subject ?? [])];
  return [...new Set(names)].filter((name) => name !== cluster).sort();
}

interface Part {
  part: string;
  isList: boolean;
  names: string[];
}

function partsOf(facts: unknown): Part[] {
  return Object.entries((facts ?? {}) as Record<string, unknown>).flatMap(([part, value]): Part[] => {
    const things = readable(value);
    if (Array.isArray(things)) {
      const names = things.map((item) => String((item as { name?: unknown } | null)?.name));
      return [{ part, isList: true, names }];
    }
    return isFields(things) ? [{ part, isList: false, names: Object.keys(things) }] : [];
  });
}

/** What changed about the spec and these subjects between two reconciles. */
export function observedChanges(before: Decision, after: Decision, names: readonly string[]): Difference[] {
  const found = [
    ...differences(before.spec, after.spec, ['spec']),
    ...differences(before.facts, after.facts),
  ];
  const isNamed = ({ path }: Difference) => path[0] === 'spec' || path.some((name) => names.includes(name));
  return found.filter((each) => isNamed(each) && !each.path.some(isNoise));
}

export function foundOf({ facts }: Decision, names: readonly string[]): Found[] {
  const parts = partsOf(facts);
  return names.map((name) => ({
    name,
    among: parts.filter((each) => each.names.includes(name)).map(({ part }) => part),
    notAmong: parts.filter((each) => each.isList && !each.names.includes(name)).map(({ part }) => part),
  }));
}
