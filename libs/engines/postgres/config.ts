import { z } from 'zod';
import { refuseSettings } from '../../members/spec/fields.ts';
import { amountOf } from '../../members/spec/quantity.ts';

/** `spec.config`: PostgreSQL's own settings. Pure. */

type Settings = Record<string, unknown>;

const settingValue = z.union([z.string().regex(/^[^\n\r]*$/), z.number(), z.boolean()]);

/** Settings that Quorate makes itself; with another value members would lose each other, or confirmed writes. */
const own = new Set([
  ...['listen_addresses', 'port', 'unix_socket_directories', 'data_directory', 'config_file', 'hba_file'],
  ...['ident_file', 'external_pid_file', 'include', 'include_dir', 'include_if_exists'],
  ...['primary_conninfo', 'primary_slot_name', 'synchronous_standby_names', 'hot_standby', 'restore_command'],
  ...['archive_mode', 'archive_command', 'archive_library', 'promote_trigger_file', 'wal_log_hints'],
  ...['fsync', 'full_page_writes', 'recovery_min_apply_delay', 'allow_alter_system'],
]);

/** With less, a write would be confirmed that no other member has. */
const lastingCommits = ['on', 'remote_apply', 'true'];

export const checkSettings = refuseSettings(problemOf);

function problemOf(spelt: string, value: unknown): string | undefined {
  const name = spelt.toLowerCase();
  if (own.has(name) || /^(recovery_target|ssl)/.test(name)) return 'Quorate sets this itself: remove it';
  if (!/^[a-z][a-z0-9_]*(\.[a-z][a-z0-9_]*)*$/.test(name)) return 'is no setting of PostgreSQL';
  if (name === 'synchronous_commit' && !lastingCommits.includes(String(value)))
    return 'must be on or remote_apply, or confirmed writes could be lost; a session may set less for itself';
  if (name === 'wal_level' && value !== 'replica' && value !== 'logical') return 'must be replica or logical';
  return settingValue.safeParse(value).success
    ? undefined
    : 'must be a text without line breaks, a number, true or false';
}

/** A replica needs as much of these as its primary had when it wrote what the replica reads (PostgreSQL, "Hot Standby"). */
const limits: Record<string, number> = {
  max_connections: 100,
  max_worker_processes: 8,
  max_prepared_transactions: 0,
  max_locks_per_transaction: 64,
};

/** Those of them that are lower in this text than in one that a member runs with, as lines of what they are there. */
export function loweredLimits(text: string, running: string[]): string[] {
  return Object.entries(limits).flatMap(([name, usual]) => {
    // Of two lines the last one counts.
    const valueIn = (some: string) =>
      Number([...some.matchAll(RegExp(`^${name} = '(\\d+)'$`, 'gm'))].at(-1)?.[1] ?? usual);
    const highest = Math.max(...running.map(valueIn));
    return valueIn(text) < highest ? [`${name} = '${highest}'`] : [];
  });
}

/** So much of its log each member has anyhow, see begin.ts, and so much at most, in MiB. */
const leastKeptMib = 512;
const mostKeptMib = 4096;

/**
 * Where the log is kept elsewhere, too, that may have to wait: for a store that does not answer, or for its pod. So members keep more of
 * it meanwhile, and never so much that it fills the smallest of their volumes: these may be smaller than the spec says by now.
 */
export function patience(sizes: readonly string[]): Settings {
  const tenthMib = Math.min(mostKeptMib, Math.floor(smallestMib(sizes) / 10));
  return { wal_keep_size: `${Math.max(leastKeptMib, tenthMib)}MB` };
}

const smallestMib = (sizes: readonly string[]): number =>
  Math.min(...sizes.map((size) => amountOf(size) ?? 0)) / 2 ** 20;

/** So much is kept for a successor that does not come for it: a quarter of the smallest volume. Then it has to begin again. */
export const longestWait = (sizes: readonly string[]): string =>
  `${Math.max(leastKeptMib, Math.floor(smallestMib(sizes) / 4))}MB`;

/** As postgresql.conf has them. It ignores the case of names, and reads a backslash as an escape. */
export const configText = (settings: Settings = {}): string =>
  Object.entries(settings)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${name.toLowerCase()} = '${String(value).replace(/['\\]/g, '$&$&')}'\n`)
    .join('');
