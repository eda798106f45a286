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
 * Whether an object could be called so (https://kubernetes.io/docs/concepts/overview/working-with-objects/names/). To ask for
 * another name is refused, or leads to another path.
 */
export const isPossibleName = (name: string): boolean => name.length <= 253 && !/^\.{0,2}$|[/%]/.test(name);

/** Labels that objects must carry, each with a value, or with any where it is `true`. */
export type Labels = Record<string, string | true>;

/** `a=1,b`: the objects that carry all these labels. Sorted, so that equal selectors read the same. */
export function selectorOf(labels: Labels): string {
  return Object.entries(labels)
    .map(([label, value]) => (value === true ? label : `${label}=${value}`))
    .sort()
    .join(',');
}
