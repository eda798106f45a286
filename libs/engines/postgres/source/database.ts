import { randomBytes } from 'node:crypto';
import { script } from '../../../members/scripts/load.ts';
import { partsOf } from '../../../members/spec/versions.ts';
import { digest } from '../../../reconciler/digest.ts';
import type { SourceLink } from '../../../reconciler/source.ts';
import { escapeIdentifier, escapeLiteral } from '../client/driver.ts';
import { hasTables, type SourceDatabase, textsOf, unpublishedIn } from './catalog.ts';
import { type Database, rowOf, runProgram, type Server, serverOf } from './connections.ts';
import { conninfoOf, migrationConninfo, shellWord, temporaryFile } from './conninfo.ts';
import { copyAccess, renewingGrants } from './roles.ts';

/** The steps that migrate one database. Each can be repeated. */

export interface Migration {
  link: SourceLink;
  source: Server;
  target: Server;
}

/**
 * How far a database is. It is a setting of that database on the target, so it survives a failover. `loaded`: it has
 * the schema. `subscribed`, or `empty` if there are no tables: it follows. `promoted`: it belongs to its clients.
 */
export interface Progress {
  stage: 'loaded' | 'subscribed' | 'empty' | 'promoted';
  /** The digest of the source's schema when it was copied. */
  schema: string;
}

export const progressSetting = 'quorate.source';

export async function progressOn(target: Database): Promise<Map<string, Progress>> {
  const rows = await target.ask<{ name: string; line: string }>(
    `SELECT datname AS name, split_part(line, '=', 2) AS line FROM pg_db_role_setting
      JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS line
      WHERE setrole = 0 AND starts_with(line, '${progressSetting}=')`,
  );
  return new Map(
    rows.map(({ name, line }) => {
      const [stage, schema = ''] = line.split(' ');
      return [name, { stage: stage as Progress['stage'], schema }];
    }),
  );
}

export const recording = (name: string, { stage, schema }: Progress): string =>
  `ALTER DATABASE ${escapeIdentifier(name)} SET ${progressSetting} = ${escapeLiteral(`${stage} ${schema}`)}`;

export const publicationOf = ({ id }: SourceLink): string => `quorate_${id}`;

/** Also the name of the subscription. */
export const slotOf = (link: SourceLink, database: string): string =>
  `${publicationOf(link)}_${digest(database).slice(0, 8)}`;

const schemaScript = script('libs/engines/postgres/pod/source-schema.sh');

/** pg_dump runs on the primary, whose version can read any source. Returns the schema's digest, or the error. */
export async function dumpSchema(
  { link, target }: Migration,
  name: string,
  isLoaded: boolean,
): Promise<{ schema: string } | { error: string }> {
  const result = temporaryFile(randomBytes(4).toString('hex'));
  const variables = {
    FROM: migrationConninfo(serverOf(link), name),
    INTO: isLoaded ? conninfoOf({ dbname: name }) : '',
    CLEAN: name === 'postgres' ? 'yes' : '',
    RESULT: result,
  };
  const assignments = Object.entries(variables).map(([variable, value]) => `${variable}=${shellWord(value)}`);
  await runProgram(target(), [...assignments, schemaScript].join('\n'));
  const { bytes } = await rowOf<{ bytes: Buffer }>(target(), 'SELECT pg_read_binary_file($1) AS bytes', [
    result,
  ]);
  await runProgram(target(), `rm ${result}`);
  const text = bytes.toString().trim();
  const [, schema] = /^ok ([0-9a-f]{16})$/.exec(text) ?? [];
  return schema ? { schema } : { error: text.replace(/\s+/g, ' ') };
}

function creation({ name, encoding, collate, ctype, provider, locale }: SourceDatabase): string {
  const options = {
    ...{ ENCODING: encoding, LC_COLLATE: collate, LC_CTYPE: ctype },
    ...(provider === 'i' && { LOCALE_PROVIDER: 'icu', ICU_LOCALE: locale }),
    ...(provider === 'b' && { LOCALE_PROVIDER: 'builtin', BUILTIN_LOCALE: locale }),
  };
  const words = Object.entries(options).map(([option, value]) => `${option} ${escapeLiteral(value ?? '')}`);
  return `CREATE DATABASE ${escapeIdentifier(name)} TEMPLATE template0 ${words.join(' ')}`;
}

/** Replaces the target's database with one that has the source's schema. Returns the error of the dump or the load. */
export async function loadSchema(
  migration: Migration,
  database: SourceDatabase,
): Promise<string | undefined> {
  const { link, source, target } = migration;
  const { name } = database;
  const quoted = escapeIdentifier(name);
  if ((await target().ask('SELECT FROM pg_database WHERE datname = $1', [name])).length > 0)
    await unsubscribe(migration, name);
  await dropSlots(source(), `slot_name = '${slotOf(link, name)}'`);
  if (name !== 'postgres') {
    await target().run(`DROP DATABASE IF EXISTS ${quoted} WITH (FORCE)`);
    await target().run(creation(database));
  }
  const dumped = await dumpSchema(migration, name, true);
  if ('error' in dumped) return dumped.error;
  await copyAccess(source(), target(), name);
  const settings = [
    // The server's own setting ends when the promotion begins, and this one when the sequences are set.
    'default_transaction_read_only = on',
    // As after a restore, initSql does not run on data.
    ...((await hasTables(source(name))) ? [`quorate.initialized = 'yes'`] : []),
  ].map((setting) => `ALTER DATABASE ${quoted} SET ${setting}`);
  const renewing = await renewingGrants(target());
  await target().run([...settings, ...renewing, recording(name, { stage: 'loaded', ...dumped })].join('; '));
  return undefined;
}

/** Each takes a lock until its transaction ends. */
const tablesPerTransaction = 100;

/** FOR ALL TABLES would need a superuser, and would break the UPDATEs of a later table without a key. */
async function publish(database: Database, publication: string): Promise<void> {
  if ((await database.ask('SELECT FROM pg_publication WHERE pubname = $1', [publication])).length === 0)
    await database.ask(`CREATE PUBLICATION ${publication}`);
  const tables = (await unpublishedIn(database, publication)).map((table) => `ONLY ${table}`);
  while (tables.length > 0)
    await database.run(
      `SET LOCAL lock_timeout = '10s'; ALTER PUBLICATION ${publication} ADD TABLE ${tables.splice(0, tablesPerTransaction).join(', ')}`,
    );
}

export async function subscribe(migration: Migration, name: string, { schema }: Progress): Promise<void> {
  const { link, source, target } = migration;
  const [slot, publication] = [slotOf(link, name), publicationOf(link)];
  if (!(await hasTables(source(name))))
    return void (await target().run(recording(name, { stage: 'empty', schema })));
  await publish(source(name), publication);
  await source(name).run(
    `SELECT pg_create_logical_replication_slot($1, 'pgoutput') WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = $1)`,
    [slot],
  );
  const options = [
    'create_slot = false',
    // The source forgets what is confirmed, so the replicas must have it first. Otherwise a failover would lose it.
    'synchronous_commit = on',
    // As a table's owner, the worker would be subject to its row security policies.
    ...(partsOf(link.version).major >= 16 ? ['run_as_owner = true'] : []),
  ];
  const conninfo = escapeLiteral(migrationConninfo(serverOf(link), name));
  await target(name).run(
    `CREATE SUBSCRIPTION ${slot} CONNECTION ${conninfo} PUBLICATION ${publication} WITH (${options.join(', ')});
    ${recording(name, { stage: 'subscribed', schema })}`,
  );
}

/** Needs no connection to the source, and leaves the slot there. */
export async function unsubscribe({ link, target }: Migration, name: string): Promise<void> {
  const slot = slotOf(link, name);
  if ((await target().ask('SELECT FROM pg_subscription WHERE subname = $1', [slot])).length === 0) return;
  // During the first copy, DROP would try to connect, and wait for a source that is gone.
  const changes = ['DISABLE', 'SET (slot_name = NONE)', `CONNECTION 'host=/nonexistent'`];
  await target(name).run(changes.map((change) => `ALTER SUBSCRIPTION ${slot} ${change}`).join('; '));
  await target(name).run(`DROP SUBSCRIPTION ${slot}`);
}

/** A WAL sender whose subscriber is gone holds its slot until it times out. Throws while one does. */
export async function releaseSlots(source: Database, condition: string): Promise<void> {
  await source.ask(
    `SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE active AND ${condition}`,
  );
  const held = await textsOf(
    source,
    `SELECT slot_name FROM pg_replication_slots WHERE active AND ${condition}`,
  );
  if (held.length > 0)
    throw new Error(`waiting for the source to release the replication slot ${held.join(', ')}`);
}

export async function dropSlots(source: Database, condition: string): Promise<void> {
  await releaseSlots(source, condition);
  await source.ask(`SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE ${condition}`);
}
