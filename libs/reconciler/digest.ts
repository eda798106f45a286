import { createHash } from 'node:crypto';

/** A short digest of plain JSON, the same whatever order the fields of its objects stand in. */
export const digest = (value: unknown): string =>
  createHash('sha256').update(sortedJson(value)).digest('hex').slice(0, 16);

/** With the fields of all objects in the order of their names: the API server may not have kept another one. */
export const sortedJson = (value: unknown): string => JSON.stringify(sorted(value));

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([field, inner]) => [field, sorted(inner)]));
}
