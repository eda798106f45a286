import { measures } from '../../../libs/members/usage/sample.ts';
import { type Account, type Gap, hourMs, type Period } from './account.ts';

/** An account as cells and sentences. Pure. */

const timeOf = (atMs: number): string => `${new Date(atMs).toISOString().slice(0, 19)}Z`;

const columns = [
  ...['cpu_asked_core_hours', 'cpu_used_core_hours', 'memory_asked_gib_hours', 'memory_used_gib_hours'],
  ...['storage_gib_hours', 'backups_gib_hours', 'gap_hours'],
];

/** The heading, and each row. What was used is empty where it was never measured. */
export function cellsOf({ rows, gaps }: Account, by: string, digits: number): string[][] {
  const unknownMs = ({ fromMs, toMs }: Period) =>
    gaps.reduce((all, gap) => all + Math.max(0, Math.min(toMs, gap.toMs) - Math.max(fromMs, gap.fromMs)), 0);
  const cells = rows.map((row) => {
    const gapMs = unknownMs(row);
    const amounts = measures.map((measure, index) => {
      if (measure.endsWith('Used') && gapMs === row.toMs - row.fromMs) return '';
      return ((row.amountHours[index] ?? 0) / (measure.startsWith('cpu') ? 1 : 2 ** 30)).toFixed(digits);
    });
    return [timeOf(row.fromMs), row.name, ...amounts, (gapMs / hourMs).toFixed(digits)];
  });
  return [['from', by, ...columns], ...cells];
}

export function gapLine({ fromMs, toMs, unmeasured }: Gap): string {
  const what =
    unmeasured === undefined
      ? 'no samples. Counted is only what still exists, as it asks now, since it was made.'
      : `what pods used was not measured (${unmeasured}).`;
  return `Gap from ${timeOf(fromMs)} to ${timeOf(toMs)}: ${what}`;
}
