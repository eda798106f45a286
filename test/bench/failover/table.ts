import type { Pauses } from '../../explore/run/default-client.ts';

/** The table of failovers in the docs. A run replaces the rows that it has measured. */

/** What one client saw of one event. A pause is infinite if it outlasted the measurement. */
export type Sample = Pauses;

export const median = (values: number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;

export const secondsOf = (pauseMs: number): string =>
  Number.isFinite(pauseMs) ? `${(pauseMs / 1000).toFixed(pauseMs < 9950 ? 1 : 0)} s` : 'hangs';

/** The waiter is named only if it was much slower than the pool. */
export function cellOf(samples: Sample[]): string {
  if (samples.length === 0) return '-';
  const of = (field: keyof Sample): number => median(samples.map((sample) => sample[field]));
  const waiter = of('waiterMs') > of('writeMs') + 3000 ? `, waiter ${secondsOf(of('waiterMs'))}` : '';
  // Of a client that hangs, the count would only tell how long the measurement lasted.
  const errors = Number.isFinite(of('writeMs')) ? ` (${of('errors')})` : '';
  return `${secondsOf(of('writeMs'))}${errors}${waiter}`;
}

/** The first two cells name the row. Throws if the page has no such row. */
export function withRow(page: string, cells: string[]): string {
  const lines = page.split('\n');
  const index = lines.findIndex((line) => line.startsWith(`| ${cells[0]} | ${cells[1]} |`));
  if (index < 0) throw new Error(`the table has no row for ${cells[0]} and ${cells[1]}`);
  return lines.with(index, `| ${cells.join(' | ')} |`).join('\n');
}
