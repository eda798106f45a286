import type { Copying } from '../../engine/copying.ts';
import { fill } from './backup/fill.ts';
import { snapshotOf } from './backup/snapshot.ts';

/** A backup is a snapshot of each member. It has every copy of a row, so no fewer members have room for it. */
export const copying: Copying = { smallest: {}, copy: snapshotOf, fill };
