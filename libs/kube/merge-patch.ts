import { isDeepStrictEqual } from 'node:util';

type Fields = Record<string, unknown>;

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A JSON merge patch applied (RFC 7396); `keepNulls` puts two patches together. Pure. */
export function mergePatch(target: unknown, patch: unknown, keepNulls = false): unknown {
  if (!isFields(patch)) return patch;
  const result: Fields = isFields(target) ? { ...target } : {};
  for (const [field, value] of Object.entries(patch)) {
    if (value === null && !keepNulls) delete result[field];
    else result[field] = mergePatch(result[field], value, keepNulls);
  }
  return result;
}

/** The merge patch that turns one object into another. Neither may hold a `null`. Pure. */
export function patchBetween(before: Fields, after: Fields): Fields {
  const changed = Object.keys({ ...before, ...after }).filter(
    (field) => !isDeepStrictEqual(before[field], after[field]),
  );
  return Object.fromEntries(
    changed.map((field) => {
      const [from, to = null] = [before[field], after[field]];
      return [field, isFields(from) && isFields(to) ? patchBetween(from, to) : to];
    }),
  );
}
