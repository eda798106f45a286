import type { Result } from './results.ts';
import type { Survey } from './survey.ts';

/** Replay results as JSON. Pure. */

const entryOf = ({ decision: { id, key, time }, replayed }: Result): object => ({
  decision: id,
  key,
  time,
  ...replayed,
});

export const resultsJson = (results: readonly Result[]): string =>
  JSON.stringify(results.map(entryOf), undefined, 2);

export function surveyJson({ counts, differences }: Survey): string {
  const ways = [...differences.values()].map(({ first, count, keys }) => ({
    count,
    keys: [...keys],
    first: entryOf(first),
  }));
  return JSON.stringify({ counts, differences: ways }, undefined, 2);
}
