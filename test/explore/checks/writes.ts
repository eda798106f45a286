import { type Finding, some } from './finding.ts';

/** Check 1. */

export interface Acknowledged {
  slot: string;
  value: string;
  atMs: number;
  isVolatile?: true;
}

/** Compares what clients were promised with what the database holds. `mayBeLost` is the documented RPO. */
export function judgeWrites(
  writes: Acknowledged[],
  stored: Record<string, string>,
  mayBeLost: (write: Acknowledged) => boolean = () => false,
): Finding[] {
  const promised = new Set(writes.map(({ slot, value }) => `${slot}=${value}`));
  const missing = writes.filter((write) => stored[write.slot] !== write.value && !mayBeLost(write));
  const byRule = Map.groupBy(missing, ({ slot }) =>
    promised.has(`${slot}=${stored[slot]}`) ? ('writes-conflict' as const) : ('write-lost' as const),
  );
  const describe = ({ slot, value, atMs }: Acknowledged) =>
    `${slot}=${value} of ${new Date(atMs).toISOString().slice(11, 19)} is ${stored[slot] ?? 'gone'}`;
  return [...byRule].map(([rule, found]) => ({
    rule,
    evidence: `${found.length} of ${writes.length} acknowledged writes: ${some(found.map(describe))}`,
  }));
}
