import type { Copy, Counts } from '../../reconciler/backup.ts';

/** What there is, by the database's own word for it, each by a name that no other one gets. */
export type Names = Record<string, string[]>;

/**
 * Counts what was there before a copy was made and is there after it: so much is in it, whatever came and went meanwhile. A failure is
 * told to who asks for the counts.
 */
export async function countLasting(
  list: () => Promise<Names>,
  known = list(),
): Promise<Required<Pick<Copy, 'counts'>>> {
  const [before] = await Promise.allSettled([known]);
  return {
    async counts(): Promise<Counts> {
      if (before.status === 'rejected') throw before.reason;
      const after = Object.entries(await list());
      return Object.fromEntries(
        after.map(([what, names]) => {
          const known = new Set(before.value[what]);
          return [what, names.filter((name) => known.has(name)).length];
        }),
      );
    },
  };
}
