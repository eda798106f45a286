import { QuorateError } from '../errors/catalogue.ts';

/** The first of these entries that a Secret has. Throws CONFIG_INVALID where it has none. */
export function entryOf(secret: Record<string, string>, ...names: [string, ...string[]]): string {
  const found = names.map((name) => secret[name]?.trim()).find(Boolean);
  if (found === undefined)
    throw new QuorateError('CONFIG_INVALID', `the Secret of the backup storage has no ${names[0]}`);
  return found;
}
