import { isFields } from '../../kube/merge-patch.ts';
import { amountOf } from '../../members/spec/quantity.ts';
import type { Limits } from './resource.ts';

/** The fields of a spec one by one, as presets fill and limit them. Pure. */

/** Every leaf value with its path. A list counts as one value. */
export const leavesOf = (json: unknown, path: string[] = []): [path: string[], value: unknown][] =>
  isFields(json) && (path.length === 0 || Object.keys(json).length > 0)
    ? Object.entries(json).flatMap(([name, inner]) => leavesOf(inner, [...path, name]))
    : [[path, json]];

export const valueAt = (json: unknown, path: string[]): unknown =>
  path.reduce((at, name) => (isFields(at) && Object.hasOwn(at, name) ? at[name] : undefined), json);

/** An object with nothing but this value at this place. */
export const onlyAt = (path: string[], value: unknown): unknown =>
  path.reduceRight((inner, name) => ({ [name]: inner }), value);

/** One sentence per field that violates its limits. Unset fields never do. */
export function beyond(limits: Limits, spec: unknown): string[] {
  return leavesOf(spec).flatMap(([path, value]) => {
    const field = path.join('.');
    const { min, max, oneOf } = (Object.hasOwn(limits, field) && limits[field]) || {};
    // A value that is not a quantity violates every bound.
    const amount = (of: unknown) => amountOf(String(of)) ?? Number.NaN;
    const demands = [
      ...(min === undefined || amount(value) >= amount(min) ? [] : [`at least ${min}`]),
      ...(max === undefined || amount(value) <= amount(max) ? [] : [`at most ${max}`]),
      ...(oneOf === undefined || oneOf.map(String).includes(String(value)) ? [] : [oneOf.join(' or ')]),
    ];
    return demands.map((demand) => `spec.${field} must be ${demand}`);
  });
}
