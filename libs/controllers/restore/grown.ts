import { controllerOf, type KubeObject } from '../../kube/object.ts';
import type { PvcSpec } from '../../members/objects/made-with.ts';
import { amountOf } from '../../members/spec/quantity.ts';

/** With `storage.max`, a cluster's data may have outgrown the size in its spec. Pure. */

export const growsByItself = (spec: unknown): boolean =>
  (spec as { storage?: { max?: string } } | undefined)?.storage?.max !== undefined;

/** The largest of its PVCs. `undefined` if they do not grow by themselves. */
export function grownSizeOf(spec: unknown, claims: KubeObject[]): string | undefined {
  if (!growsByItself(spec)) return undefined;
  const sizes = claims
    .filter(controllerOf)
    .flatMap((claim) => (claim['spec'] as PvcSpec).resources?.requests?.storage ?? []);
  return sizes.sort((a, b) => (amountOf(b) ?? 0) - (amountOf(a) ?? 0))[0];
}

/** The spec with at least this size. Some kinds have the field `storage.size`, others a full PVC spec. */
export function withSize(spec: object, size: string, path = ''): object {
  const fields = Object.entries(spec).map(([field, value]) => {
    const here = `${path}.${field}`;
    if (here === '.storage.size' || here.endsWith('.resources.requests.storage'))
      return [field, (amountOf(String(value)) ?? 0) < (amountOf(size) ?? 0) ? size : value];
    const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
    return [field, isObject ? withSize(value, size, here) : value];
  });
  return Object.fromEntries(fields);
}
