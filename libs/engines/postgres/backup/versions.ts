import { partsOf } from '../../../sdk/internal/plan.ts';

/** Older servers use a different BASE_BACKUP syntax and message format, and would return a syntax error. */
export const hasOnlyDumps = (version: string): boolean => partsOf(version).major < 15;

export const whyNoBackup = (version: string, type?: string): string | undefined =>
  type === 'dump' || !hasOnlyDumps(version)
    ? undefined
    : `physical backups need PostgreSQL 15 or later, and this is ${version}: use the backup type dump, or raise spec.version`;
