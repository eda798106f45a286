/** GTID sets: `3e11fa47-…:1-5:7, c359c04e-…:tag:1-3`. Pure. */

type Interval = [first: number, last: number];

/** Sorted, disjoint intervals by source UUID and tag. */
export function intervalsOf(text: string): Map<string, Interval[]> {
  const found = new Map<string, Interval[]>();
  for (const part of text.replaceAll(/\s/g, '').toLowerCase().split(',')) {
    const [origin = '', ...rest] = part.split(':');
    let source = origin;
    for (const each of rest) {
      const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(each) ?? [];
      if (first === undefined) source = `${origin}:${each}`;
      else found.set(source, [...(found.get(source) ?? []), [Number(first), Number(last)]]);
    }
  }
  return new Map([...found].map(([source, intervals]) => [source, joined(intervals)]));
}

function joined(intervals: Interval[]): Interval[] {
  const all: Interval[] = [];
  for (const [first, last] of intervals.toSorted(([a], [b]) => a - b)) {
    const before = all.at(-1);
    if (before && first <= before[1] + 1) before[1] = Math.max(before[1], last);
    else all.push([first, last]);
  }
  return all;
}

/** Whether `some` is a subset of `all`. */
export function includes(all: string, some: string): boolean {
  const has = intervalsOf(all);
  return [...intervalsOf(some)].every(([source, intervals]) =>
    intervals.every(([first, last]) => has.get(source)?.some(([from, to]) => from <= first && last <= to)),
  );
}

export const countOf = (transactions: string): number =>
  [...intervalsOf(transactions).values()].flat().reduce((sum, [first, last]) => sum + last - first + 1, 0);
