import { type Finding, type Rule, some } from './finding.ts';

/** Check 1. */

export interface Acknowledged {
  slot: string;
  value: string;
  atMs: number;
  isVolatile?: true;
  isDeletion?: true;
}

export const isKept = ({ slot, value, isDeletion }: Acknowledged, stored: Record<string, string>): boolean =>
  isDeletion ? stored[slot] !== value : stored[slot] === value;

/** Compares what clients were promised with what the database holds. `mayBeLost` is the documented RPO. */
export function judgeWrites(
  writes: Acknowledged[],
  stored: Record<string, string>,
  mayBeLost: (write: Acknowledged) => boolean = () => false,
): Finding[] {
  const promised = new Set(writes.map(({ slot, value }) => `${slot}=${value}`));
  const missing = writes.filter((write) => !isKept(write, stored) && !mayBeLost(write));
  const byRule = Map.groupBy(missing, ({ slot, isDeletion }): Rule => {
    if (isDeletion) return 'deleted-returns';
    return promised.has(`${slot}=${stored[slot]}`) ? 'writes-conflict' : 'write-lost';
  });
  const describe = ({ slot, value, atMs }: Acknowledged) =>
    `${slot}=${value} of ${new Date(atMs).toISOString().slice(11, 19)} is ${stored[slot] ?? 'gone'}`;
  return [...byRule].map(([rule, found]) => ({
    rule,
    evidence: `${found.length} of ${writes.length} acknowledged writes: ${some(found.map(describe))}`,
  }));
}

export const judgeReads = (
  missed: { write: Acknowledged; isLongLived: boolean }[],
  mayBeLost: (write: Acknowledged) => boolean,
): Finding[] =>
  missed
    .filter(({ write }) => !mayBeLost(write))
    .map(({ write, isLongLived }) => ({
      rule: 'stale-read',
      evidence: `a ${isLongLived ? 'long-lived' : 'new'} connection does not see the acknowledged ${write.slot}`,
    }));
