import type { SourceDriver } from '../../../reconciler/source.ts';
import { migrationSession } from './migration.ts';
import { standbySession } from './standby.ts';

/** A migration uses logical replication, and a standby streams WAL. */
export const sourceDriver: SourceDriver = {
  open: (link) => (link.isStandby ? standbySession(link) : migrationSession(link)),
};
