import type { Fields } from '../checks/objects.ts';
import type { Round } from './round.ts';

/** What the manual allows after an edit, or after its revert, by the top-level fields of the spec. */

const sizes = ['members', 'size', 'shards', 'replicas', 'controllers', 'racks'];

/** By docs/operations/daily-operations.md, these do not wait for a window, or they open one. */
const neverWaiting = [
  'members',
  'size',
  'replicas',
  'password',
  'allowUnauthenticated',
  'rootPasswordSecret',
  'users',
  'stopped',
  'maintenance',
];

/** These touch no member. */
const online = [
  ...['backup', 'deletionProtection', 'maintenance', 'networkPolicy', 'paused', 'replaceAfter'],
  ...['allowOpenPorts', 'allowUnencryptedBackups', 'allowUnencryptedSource'],
  ...[
    'databases',
    'topics',
    'initSql',
    'initSqlFrom',
    'initSqlAsSuperuser',
    'pgHba',
    'repairEvery',
    'moveRate',
  ],
];

/** These may need members with new volumes. A major upgrade of PostgreSQL does. */
const replacing = [...sizes, 'storage', 'volumeClaimTemplate', 'majorUpgrade', 'persistence'];

export function allowEdit(round: Round, patch: Fields): void {
  const has = (fields: string[]): boolean => fields.some((field) => field in patch);
  if (has(neverWaiting)) round.undisturbed = undefined;
  if (patch['paused'] || patch['stopped']) round.stopWrites();
  if (Object.keys(patch).some((field) => !online.includes(field))) round.callFor('restart');
  if (has(replacing) || 'persistentVolumeClaimSpec' in Object(patch['pod'])) round.callFor('replacement');
}
