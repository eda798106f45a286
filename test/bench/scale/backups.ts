import { agedDestination } from '../../support/aged-destination.ts';
import type { Dimension } from './dimension.ts';

const on = 'an object store in memory';

export const backupDimensions: Dimension[] = [
  {
    name: 'Archived segments',
    size: 3_000_000,
    on,
    prepare: async (count) => (await agedDestination(count, 100)).operations,
  },
  {
    name: 'Backups',
    size: 1000,
    on,
    prepare: async (count) => (await agedDestination(30_000, count)).operations,
  },
];
