import type { ResourceType } from './object.ts';

/** The path of a kind (of one namespace, or of all without one), or of one object and its subresource. */
export function pathOf(
  type: ResourceType,
  namespace?: string,
  name?: string,
  subresource: string | undefined = type.subresource,
): string {
  const root = type.group === '' ? `/api/${type.version}` : `/apis/${type.group}/${type.version}`;
  const scope =
    type.namespaced && namespace !== undefined ? `/namespaces/${encodeURIComponent(namespace)}` : '';
  const object = name === undefined ? '' : `/${encodeURIComponent(name)}`;
  const part = name === undefined || subresource === undefined ? '' : `/${subresource}`;
  return `${root}${scope}/${type.plural}${object}${part}`;
}

/**
 * Any other name would be rejected, or would address another path
 * (https://kubernetes.io/docs/concepts/overview/working-with-objects/names/).
 */
export const isPossibleName = (name: string): boolean => name.length <= 253 && !/^\.{0,2}$|[/%]/.test(name);

/** A label selector. `true` matches any value, and `false` an object without the label. */
export type Labels = Record<string, string | boolean>;

/** `a=1,b`: the objects that carry all these labels. Sorted, so that equal selectors read the same. */
export function selectorOf(labels: Labels): string {
  return Object.entries(labels)
    .map(([label, value]) =>
      typeof value === 'string' ? `${label}=${value}` : `${value ? '' : '!'}${label}`,
    )
    .sort()
    .join(',');
}
