import { createHash } from 'node:crypto';

/** A short digest of plain JSON, independent of key order. */
export const digest = (value: unknown): string =>
  createHash('sha256').update(sortedJson(value)).digest('hex').slice(0, 16);

/** Sorts object keys, because the API server may not preserve their order. */
export const sortedJson = (value: unknown): string => JSON.stringify(sorted(value));

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([field, inner]) => [field, sorted(inner)]));
}
