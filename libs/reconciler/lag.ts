/**
 * How far a member is behind, coarsely. An exact amount would change with every write, and no busy cluster would be found at rest,
 * see look.ts. It is for people: no plan may depend on it. Pure.
 */
export interface Behind {
  /** A power of ten. */
  over: number;
  unit: keyof typeof least;
}

/** Less than this is usual while clients write. An entry is one of the database's log of writes. */
const least = { seconds: 10, entries: 1000, bytes: 10_000_000 };

/** `undefined` where it is not worth telling. */
export function behindBy(amount: number, unit: Behind['unit']): Behind | undefined {
  if (!Number.isFinite(amount) || amount < least[unit]) return undefined;
  return { over: 10 ** Math.floor(Math.log10(amount)), unit };
}

/** Of the amounts that a primary tells of its replicas; `undefined` where none is worth telling. */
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
