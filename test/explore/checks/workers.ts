import { type Finding, some } from './finding.ts';

/** Check 7, while workers come and go: no two of them work on one cluster at once, and no member restarts twice for one edit. */

export interface Recorded {
  worker: string;
  time: string;
  durationMs: { observe: number; plan: number; act: number };
  error?: { code: string };
}

const endOf = ({ time, durationMs: { observe, plan, act } }: Recorded): number =>
  Date.parse(time) + observe + plan + act;

/** A frozen worker notices the loss of its task only when it wakes. All workers have the same clock here. */
export function judgeRecords(all: Recorded[]): Finding[] {
  const records = all
    .filter(({ error }) => error?.code !== 'TASK_LOST')
    .sort((a, b) => a.time.localeCompare(b.time));
  const overlaps = records.flatMap((record, index) => {
    const next = records[index + 1];
    return next && Date.parse(next.time) < endOf(record)
      ? `${next.worker} began at ${next.time}, during the reconcile of ${record.worker}`
      : [];
  });
  return overlaps.length > 0 ? [{ rule: 'done-twice', evidence: some(overlaps) }] : [];
}

/** `starts` has the containers of each member, with the one that it had at the beginning. */
export function judgeStarts(starts: ReadonlyMap<string, ReadonlySet<string>>): Finding[] {
  const repeated = [...starts].flatMap(([name, { size }]) =>
    size > 2 ? `${name} restarted ${size - 1} times` : [],
  );
  return repeated.length > 0 ? [{ rule: 'done-twice', evidence: some(repeated) }] : [];
}
