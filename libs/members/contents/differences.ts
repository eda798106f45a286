import type { Checksum, Inventory } from '../../reconciler/contents.ts';

/** How a copy differs from its source, in words. Pure. */

export const isEqual = (one: Checksum, other: Checksum): boolean =>
  one.count === other.count && one.sum === other.sum;

export const isUnchanged = (one: Checksum, other: Checksum): boolean =>
  isEqual(one, other) && one.stamp === other.stamp;

export function dataDifference(name: string, source: Checksum, copy: Checksum): string {
  const more = copy.count - source.count;
  if (more === 0) return `${name} has other contents in the copy`;
  return `${name} has at least ${Math.abs(more)} ${more > 0 ? 'more' : 'fewer'} in the copy`;
}

export const hasOneDialect = (source: Inventory, copy: Inventory): boolean =>
  source.definitions?.dialect === copy.definitions?.dialect;

/** By the name of the object. */
export function inventoryDifferences(source: Inventory, copy: Inventory): Map<string, string> {
  const found = new Map<string, string>();
  const [there = {}, here = {}] = hasOneDialect(source, copy)
    ? [source.definitions?.texts, copy.definitions?.texts]
    : [];
  for (const name of Object.keys({ ...source.objects, ...copy.objects }).sort()) {
    if (copy.objects[name] === undefined) found.set(name, `${name} is missing in the copy`);
    else if (source.objects[name] === undefined) found.set(name, `${name} is only in the copy`);
    else if (source.objects[name] !== copy.objects[name] || there[name] !== here[name])
      found.set(name, `${name} is different in the copy`);
  }
  for (const [name, value] of Object.entries(source.counters ?? {}))
    if (BigInt(copy.counters?.[name] ?? value) < BigInt(value))
      found.set(name, `${name} is behind in the copy`);
  return found;
}

/** For a status or a termination message. */
export function listed(texts: string[], maxCharacters = 900): string {
  let length = 0;
  const shown = texts
    .map((text) => text.slice(0, maxCharacters))
    .filter((text, index) => {
      length += text.length + 2;
      return index === 0 || length <= maxCharacters;
    });
  return [...shown, ...(shown.length < texts.length ? [`and ${texts.length - shown.length} more`] : [])].join(
    '; ',
  );
}
