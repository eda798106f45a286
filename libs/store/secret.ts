import { QuorateError } from '../errors/catalogue.ts';
import { keysOf, type StoreDestination } from './destination.ts';

/** The first of these entries that a Secret has. Throws CONFIG_INVALID where it has none. */
export function entryOf(secret: Record<string, string>, ...names: [string, ...string[]]): string {
  const found = names
    .map((name) => (Object.hasOwn(secret, name) ? secret[name]?.trim() : undefined))
    .find(Boolean);
  if (found === undefined)
    throw new QuorateError('CONFIG_INVALID', `the Secret of the backup storage has no ${names[0]}`);
  return found;
}

/** Adds the entries that the destination's `secretKeys` names, under their standard keys. */
export function withStandardKeys(
  to: StoreDestination,
  secret: Record<string, string>,
): Record<string, string> {
  const renamed = (['s3', 'azure', 'gcs'] as const)
    .flatMap((kind) => keysOf(kind, to[kind]?.secretKeys))
    .filter(({ key, standard }) => key !== standard)
    .map(({ key, standard }) => [standard, entryOf(secret, key)]);
  return { ...secret, ...Object.fromEntries(renamed) };
}
