import type { Availability } from '../../../libs/inspect/incidents/availability.ts';
import type { Holding } from '../../../libs/usage/holdings.ts';
import { type Meter, meters, overdueAtMs, sum, type UsageSample } from '../../../libs/usage/sample.ts';

/** Resource usage over time, from samples. Gaps are estimated from the objects that still exist. Pure. */

export const hourMs = 3_600_000;

export interface Period {
  fromMs: number;
  toMs: number;
}

export interface Row extends Period {
  name: string;
  /** Each amount times the hours for which it was held. */
  amountHours: number[];
  /** Of all its clusters together. Absent if their records were not read. */
  availability?: Availability | undefined;
}

export interface Gap extends Period {
  /** What is missing: all samples, or the measured usage of pods or PVCs. */
  of: 'samples' | Meter;
  why?: string;
  /** The affected rows. If absent, any may be. */
  names?: string[] | undefined;
}

export interface Account {
  /** By time, then by name. */
  rows: Row[];
  gaps: Gap[];
  /** The clusters that the rows count. */
  keys: string[];
}

export interface Wanted extends Period {
  isHourly: boolean;
  /** The name of the row that a cluster counts for; `undefined` for none. */
  nameOf(key: string): string | undefined;
}

/** `samples` are in time order. Each counts until the next, unless that is overdue. */
export async function account(
  samples: AsyncIterable<UsageSample> | Iterable<UsageSample>,
  holdings: readonly Holding[],
  wanted: Wanted,
): Promise<Account> {
  const rows = new Map<string, Row>();
  const gaps: Gap[] = [];
  const counted = new Set<string>();
  let countedToMs = wanted.fromMs;

  function count(key: string, amounts: readonly number[], period: Period): void {
    const name = wanted.nameOf(key);
    if (name === undefined) return;
    counted.add(key);
    for (let atMs = period.fromMs; atMs < period.toMs;) {
      const hourStartMs = atMs - (atMs % hourMs);
      const fromMs = wanted.isHourly ? Math.max(hourStartMs, wanted.fromMs) : wanted.fromMs;
      const toMs = wanted.isHourly ? Math.min(hourStartMs + hourMs, wanted.toMs) : wanted.toMs;
      const hours = (Math.min(toMs, period.toMs) - atMs) / hourMs;
      const place = `${fromMs} ${name}`;
      const more = amounts.map((amount) => amount * hours);
      rows.set(place, { name, fromMs, toMs, amountHours: sum(rows.get(place)?.amountHours, more) });
      atMs = toMs;
    }
  }

  function note(gap: Gap): void {
    const last = gaps.findLast(({ of }) => of === gap.of);
    if (last?.toMs === gap.fromMs && last.names?.join() === gap.names?.join()) last.toMs = gap.toMs;
    else gaps.push(gap);
  }

  /** Accounts up to `untilMs` from the sample, and from the current objects for what it lacks. */
  function advance(untilMs: number, sample: UsageSample | undefined): void {
    const period = { fromMs: countedToMs, toMs: Math.min(untilMs, wanted.toMs) };
    if (period.toMs <= period.fromMs) return;
    countedToMs = period.toMs;
    for (const [key, amounts] of Object.entries(sample?.clusters ?? {})) count(key, amounts, period);
    const unsampled = holdings.filter(({ key, sinceMs }) => sinceMs < period.toMs && !sample?.clusters[key]);
    for (const { key, amounts, sinceMs } of unsampled)
      count(key, amounts, { ...period, fromMs: Math.max(sinceMs, period.fromMs) });
    if (!sample) {
      note({ ...period, of: 'samples' });
      return;
    }
    for (const of of meters) {
      const { why, keys } = sample.lacks[of] ?? { why: 'created after the sample', keys: [] };
      const lacking = keys?.concat(unsampled.map(({ key }) => key));
      const names = lacking && [...new Set(lacking.flatMap((key) => wanted.nameOf(key) ?? []))].sort();
      if (names?.length !== 0) note({ ...period, of, why, names });
    }
  }

  let before: UsageSample | undefined;
  function reach(atMs: number): void {
    if (before) advance(atMs <= overdueAtMs(before) ? atMs : before.atMs + before.everyMs, before);
    advance(atMs, undefined);
  }
  for await (const sample of samples) {
    reach(sample.atMs);
    before = sample;
  }
  reach(wanted.toMs);
  const sorted = [...rows.values()].sort((a, b) => a.fromMs - b.fromMs || (a.name < b.name ? -1 : 1));
  return { rows: sorted, gaps, keys: [...counted] };
}
