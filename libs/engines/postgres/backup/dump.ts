import { randomBytes } from 'node:crypto';
import { dirname } from 'node:path';
import { Readable } from 'node:stream';
import type { BackupAccess, BackupFile } from '../../../sdk/internal/engine.ts';
import { ownRole } from '../account.ts';
import { localeOf } from '../locale.ts';
import { databasesOf, textsOf } from '../source/catalog.ts';
import { type Database, memberConfig, openPool, rowOf, runProgram } from '../source/connections.ts';
import { temporaryFile } from '../source/conninfo.ts';
import { creation } from '../source/database.ts';
import { accessOf, commentOf, settingsOf } from './database-access.ts';
import { pgDump } from './tools.ts';

/**
 * A backup of the type `dump`. pod/restore-dump.sh loads its files in this order:
 *
 * | File            | Content                                                        |
 * |-----------------|----------------------------------------------------------------|
 * | `settings.conf` | The locale for initdb, and the libraries that extensions need  |
 * | `globals.sql`   | The roles, and a CREATE DATABASE for each database             |
 * | `N.name`        | The name of a database                                         |
 * | `N.sql`         | Its pg_dump, in one snapshot                                   |
 * | `access.sql`    | The owners, grants and settings of the databases               |
 */

/** pg_dumpall starts pg_dump to check its version, which only the member's own container can do. */
async function rolesOf(server: Database): Promise<string> {
  const file = temporaryFile(randomBytes(4).toString('hex'));
  const dump = `pg_dumpall --roles-only --no-password --database=postgres --encoding=UTF8 --file=${file}`;
  await runProgram(server, `umask 077; mkdir -p ${dirname(file)} && ${dump}`);
  try {
    const { bytes } = await rowOf<{ bytes: Buffer }>(server, 'SELECT pg_read_binary_file($1) AS bytes', [
      file,
    ]);
    // initdb has created that role, and this session needs it as it is until the end.
    const [ofPostgres = ''] = /^ALTER ROLE postgres WITH .*\n/m.exec(bytes.toString()) ?? [];
    return `${bytes.toString().replace('CREATE ROLE postgres;\n', '').replace(ofPostgres, '')}SET ROLE "${ownRole}";\n${ofPostgres}`;
  } finally {
    await runProgram(server, `rm ${file}`);
  }
}

async function serverSettings(server: Database): Promise<string> {
  const lines = await textsOf(
    server,
    `SELECT '# locale ' || ${localeOf("'template0'")} UNION ALL SELECT format('%s = %L', name, setting) FROM pg_settings
      WHERE name IN ('shared_preload_libraries', 'cron.database_name', 'wal_level')`,
  );
  return `${lines.join('\n')}\n`;
}

const textFile = (name: string, text: string): BackupFile => ({
  name,
  open: () => Readable.from([Buffer.from(text)], { objectMode: false }),
});

const scriptOf = (statements: string[]): string =>
  ["SET client_encoding = 'UTF8'", 'SET search_path = pg_catalog', ...statements]
    .map((each) => `${each};\n`)
    .join('');

export async function dumpOf(host: string, access: BackupAccess): Promise<BackupFile[]> {
  const read = new AbortController();
  const server = openPool(AbortSignal.any([access.signal, read.signal]))(() => memberConfig(host, access))();
  try {
    const unfinished = await textsOf(server, 'SELECT datname FROM pg_database WHERE datconnlimit = -2');
    const databases = (await databasesOf(server)).filter(({ name }) => !unfinished.includes(name));
    const closed = databases.filter(({ isReadable }) => !isReadable).map(({ name }) => name);
    if (closed.length > 0)
      throw new Error(
        `pg_dump cannot connect to ${closed.join(', ')}: run ALTER DATABASE with ALLOW_CONNECTIONS true`,
      );
    const rights: string[] = [];
    for (const { name } of databases)
      rights.push(
        ...(await accessOf(server, name, name)),
        ...(await commentOf(server, name, name)),
        ...(await settingsOf(server, name, name)).map(({ statement }) => statement),
      );
    const created = databases.filter(({ name }) => name !== 'postgres').map(creation);
    return [
      textFile('settings.conf', await serverSettings(server)),
      textFile('globals.sql', (await rolesOf(server)) + scriptOf(created)),
      ...databases.flatMap(({ name: database, encoding }, index): BackupFile[] => [
        textFile(`${index + 1}.name`, database),
        {
          name: `${index + 1}.sql`,
          open: () =>
            Readable.from(pgDump({ host, access, database, application: 'quorate-backup' }, encoding, []), {
              objectMode: false,
            }),
        },
      ]),
      textFile('access.sql', scriptOf(rights)),
    ];
  } finally {
    read.abort();
  }
}
