import { lookup } from 'node:dns/promises';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { type BackupAccess, folders, outputOf } from '../../../sdk/internal/engine.ts';
import { ownRole } from '../account.ts';
import { clientPort } from '../pod/files.ts';
import { loginOptions, loginSettings } from '../session-settings.ts';

/** Runs pg_dump and psql, which the pod has copied from the members' image. */

export interface ToolTarget {
  host: string;
  access: BackupAccess;
  database: string;
  /** By default Quorate's superuser. */
  login?: { user: string; password: string };
  settings?: Record<string, string | number>;
  application: string;
}

/** The owner of a database can give its sessions other defaults. */
const baseSettings = {
  ...loginSettings,
  ...{
    standard_conforming_strings: 'on',
    default_transaction_read_only: 'off',
    idle_in_transaction_session_timeout: 0,
  },
};

/** All of the connection is in variables, so no password is in the process list, and no name is read as a connection string. */
async function variablesFor({
  host,
  access,
  database,
  login,
  settings,
  application,
}: ToolTarget): Promise<Record<string, string>> {
  const authority = join(folders.program, `${host}.crt`);
  if (access.tls) await writeFile(authority, access.tls.authority);
  return {
    // The copied libraries cannot resolve names.
    PGHOSTADDR: (await lookup(host)).address,
    PGHOST: host,
    PGPORT: String(clientPort),
    PGDATABASE: database,
    PGUSER: login?.user ?? ownRole,
    PGPASSWORD: login?.password ?? access.password ?? '',
    PGOPTIONS: loginOptions({ ...baseSettings, ...settings }),
    PGAPPNAME: application,
    PGCONNECT_TIMEOUT: '10',
    PGGSSENCMODE: 'disable',
    PGSSLMODE: access.tls ? 'verify-full' : 'disable',
    ...(access.tls && { PGSSLROOTCERT: authority }),
    // libpq looks for a client certificate there.
    HOME: folders.program,
  };
}

/** `encoding` is the database's. Its owner could otherwise choose one that the guard refuses. */
export async function* pgDump(from: ToolTarget, encoding: string, args: string[]): AsyncGenerator<Buffer> {
  const all = [
    '--no-password',
    '--no-tablespaces',
    '--lock-wait-timeout=60s',
    `--encoding=${encoding}`,
    ...args,
  ];
  yield* outputOf('pg_dump', all, await variablesFor(from), from.access.signal);
}

/** Stops at the first error. Terse errors quote no row. */
export async function psql(into: ToolTarget, script: Readable): Promise<void> {
  const args = ['--no-password', '--no-psqlrc', '--quiet', '--set=ON_ERROR_STOP=1', '--set=VERBOSITY=terse'];
  for await (const _output of outputOf('psql', args, await variablesFor(into), into.access.signal, script));
}
