import type { Counts, OpenBackup } from '../../reconciler/backup.ts';

/** Unique object names, by the database's own term for them. */
export type Names = Record<string, string[]>;

/**
 * Counts the objects that exist both before and after a backup, which it therefore must contain. A failure surfaces
 * when the counts are requested.
 */
export async function countLasting(
  list: () => Promise<Names>,
  known = list(),
): Promise<Required<Pick<OpenBackup, 'counts'>>> {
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
