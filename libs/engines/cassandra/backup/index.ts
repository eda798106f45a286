import type { Copying } from '../../../reconciler/backup.ts';
import { fill } from './restore.ts';
import { snapshotOf } from './snapshot.ts';

/** A backup is a snapshot of each member. It has every copy of a row, so no fewer members have room for it. */
export const copying: Copying = { smallest: {}, copy: snapshotOf, fill };
