import { createHash } from 'node:crypto';
import type { Checksum } from '../../reconciler/contents.ts';

/** Checksums for databases that cannot compute them on the server. */

export type Field = Uint8Array | string | null;

export function hashOf(fields: readonly Field[]): bigint {
  const hash = createHash('sha256');
  for (const field of fields)
    hash.update(`${field === null ? -1 : Buffer.byteLength(field)}:`).update(field ?? '');
  return hash.digest().readBigUInt64BE();
}

/** It does not depend on the order of the items. */
export async function checksumOf(items: AsyncIterable<Field[]> | Iterable<Field[]>): Promise<Checksum> {
  let [count, sum] = [0, 0n];
  for await (const fields of items) [count, sum] = [count + 1, sum + hashOf(fields)];
  return { count, sum: String(sum) };
}

/** From `from`, and below `to`. */
export interface Bounds<Key> {
  from?: Key | undefined;
  to?: Key | undefined;
}

/** `Contents.split` for sorted keys. `nextIn` finds the key that begins the second piece of a range. */
export async function* splitByKey<Own extends Bounds<unknown>>(
  range: Own,
  nextIn: (rest: Own) => Promise<Own['from']>,
): AsyncGenerator<Own> {
  let rest = range;
  for (let next = await nextIn(rest); next !== undefined; next = await nextIn(rest)) {
    if (JSON.stringify(next) === JSON.stringify(rest.from)) break;
    yield { ...rest, to: next };
    rest = { ...rest, from: next };
  }
  yield rest;
}
