/**
 * Coarse replication lag. An exact value would change with every write, so a busy cluster would never reach steady
 * state (see poll.ts). For display only: no plan may depend on it.
 */
export interface Behind {
  /** A power of ten. */
  over: number;
  unit: keyof typeof least;
}

/** Lag below this is normal under write load. Entries are those of the database's write log. */
const least = { seconds: 10, entries: 1000, bytes: 10_000_000 };

/** `undefined` if the lag is negligible. */
export function behindBy(amount: number, unit: Behind['unit']): Behind | undefined {
  if (!Number.isFinite(amount) || amount < least[unit]) return undefined;
  return { over: 10 ** Math.floor(Math.log10(amount)), unit };
}

/** From the lag that a primary reports for its replicas. `undefined` if all are negligible. */
export function behindByName(
  amounts: (readonly [name: string, amount: number])[],
  unit: Behind['unit'],
): Record<string, Behind> | undefined {
  const late = amounts.flatMap(([name, amount]) => {
    const behind = behindBy(amount, unit);
    return behind ? [[name, behind] as const] : [];
  });
  return late.length > 0 ? Object.fromEntries(late.sort(([a], [b]) => (a < b ? -1 : 1))) : undefined;
}

/** E.g. "over 10 MB". */
export function behindText({ over, unit }: Behind): string {
  if (unit === 'seconds') return `over ${over.toLocaleString('en')} s`;
  if (unit === 'entries') return `over ${over.toLocaleString('en', { notation: 'compact' })} entries`;
  return over < 1e9 ? `over ${over / 1e6} MB` : `over ${over / 1e9} GB`;
}
