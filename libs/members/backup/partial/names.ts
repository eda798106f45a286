import { QuorateError } from '../../../errors/catalogue.ts';
import type { Contents, Inventory, Range } from '../../../reconciler/contents.ts';
import type { Aside, Part } from '../../../reconciler/partial.ts';

/** What the drivers of partial restores share. Pure. */

const stagingPrefix = 'quorate_restore_';

/** No tenant can have a name that begins with `quorate`. */
export const stagingName = ({ id }: Part): string => `${stagingPrefix}${id}`;

export const isStagingName = (name: string): boolean => name.startsWith(stagingPrefix);

/** For a schema or a collection inside the part's database. */
export const asideName = ({ id }: Part, aside: Aside): string => `${aside}_${id.slice(0, 8)}`;

export const isAsideName = (name: string): boolean => /^(replaced|undone)_[0-9a-f]{8}\b/.test(name);

/** The result fits into 63 bytes, and keeps a tenant's prefix. */
export function withSuffix(name: string, suffix: string): string {
  const characters = [...name];
  while (Buffer.byteLength(characters.join('')) > 62 - suffix.length) characters.pop();
  return `${characters.join('')}_${suffix}`;
}

export const asideDatabase = (part: Part, aside: Aside): string =>
  withSuffix(part.database, asideName(part, aside));

/** Applications see no change, and another attempt would fail too. */
export const refusal = (why: string): QuorateError => new QuorateError('PARTIAL_RESTORE_REFUSED', why);

/** Applications see no change, and another attempt may succeed. */
export const busy = (why: string): QuorateError => new QuorateError('PARTIAL_RESTORE_BUSY', why);

/**
 * The contents under the names that a comparison needs. `rename` gives the name of an object or a range on both sides, or `undefined`
 * to leave it out.
 */
export function narrowed<Own extends Range>(
  contents: Contents<Own>,
  rename: (name: string) => string | undefined,
): Contents<Own> {
  const renamed = (all: Record<string, string> = {}): Record<string, string> =>
    Object.fromEntries(
      Object.entries(all).flatMap(([name, value]) => {
        const shown = rename(name);
        return shown === undefined ? [] : [[shown, value]];
      }),
    );
  return {
    ...contents,
    async inventory(): Promise<Inventory> {
      const { objects, definitions, counters } = await contents.inventory();
      return {
        objects: renamed(objects),
        counters: renamed(counters),
        definitions: definitions && { ...definitions, texts: renamed(definitions.texts) },
      };
    },
    tables: async () =>
      (await contents.tables()).flatMap((range) => {
        const name = rename(range.name);
        return name === undefined ? [] : [{ ...range, name }];
      }),
  };
}
