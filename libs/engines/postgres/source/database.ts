import { randomBytes } from 'node:crypto';
import { partsOf, script, shellWord, withVariables } from '../../../sdk/internal/plan.ts';
import { escapeIdentifier, escapeLiteral } from '../client/driver.ts';
import { managedSetting } from '../client/marks.ts';
import { schemaDigest } from '../contents/inventory.ts';
import { applierFor, dropApplier } from '../user-code/applier.ts';
import { isUser } from '../user-code/catalog.ts';
import { guardLoad, unguard } from '../user-code/guard.ts';
import {
  hasTables,
  isUnpublishable,
  relationName,
  relations,
  type SourceDatabase,
  textsOf,
  unpublishedIn,
} from './catalog.ts';
import { type Database, dumpName, onSource, rowOf, runProgram, serverOf, systemOf } from './connections.ts';
import { conninfoOf, migrationConninfo, temporaryFile } from './conninfo.ts';
import {
  assertIsTarget,
  type Copy,
  forgetting,
  type Progress,
  progressSetting,
  publicationOf,
  recording,
  slotOf,
} from './copy.ts';
import { copyAccess, copyRoles, copyTablespaces, renewingGrants } from './roles.ts';

/** The steps that copy one database. Each can be repeated. */

const schemaScript = script('libs/engines/postgres/pod/source-schema.sh');

/** Quorate connects to the first, and a session in the second would make CREATE DATABASE fail. Neither is dropped. */
const isLasting = (name: string): boolean => ['postgres', 'template1'].includes(name);

/** pg_dump runs on the primary, whose version can read any source. Returns the schema's digest, or the error. */
export async function dumpSchema(
  { link, source, target, settings, isUpgrade }: Copy,
  name: string,
  load?: 'schema' | 'data',
): Promise<{ schema: string } | { error: string }> {
  const result = temporaryFile(randomBytes(4).toString('hex'));
  const { encoding } = await rowOf<{ encoding: string }>(
    source(),
    'SELECT pg_encoding_to_char(encoding) AS encoding FROM pg_database WHERE datname = $1',
    [name],
  );
  const options = [
    // The database's owner could choose another one, which the guard refuses.
    `--encoding=${encoding}`,
    ...(isUpgrade ? [] : ['--no-publications --no-subscriptions --no-tablespaces']),
    ...(isLasting(name) ? ['--clean --if-exists'] : []),
  ];
  const excluded = [publicationOf(link), ...(settings.exclude?.extensions ?? [])].join('|');
  const variables = {
    FROM: migrationConninfo(serverOf(link), name, { standard_conforming_strings: 'on' }),
    INTO: load ? conninfoOf({ dbname: name }) : '',
    LOAD: load ?? '',
    GUARD: load ? guardLoad : '',
    UNGUARD: load ? unguard : '',
    OPTIONS: options.join(' '),
    SCHEMA_ONLY: name === 'template1' ? '' : '--schema-only',
    EXCLUDED: `^(CREATE|ALTER|DROP|COMMENT ON) (EXTENSION|PUBLICATION) (IF (NOT )?EXISTS )?"?(${excluded})[" ;]`,
    RESULT: result,
  };
  await runProgram(target(), `export PGAPPNAME=${dumpName}\n${withVariables(variables, schemaScript)}`);
  const { bytes } = await rowOf<{ bytes: Buffer }>(target(), 'SELECT pg_read_binary_file($1) AS bytes', [
    result,
  ]);
  await runProgram(target(), `rm ${result}`);
  const text = bytes.toString().trim();
  const [, schema] = /^ok ([0-9a-f]{16})$/.exec(text) ?? [];
  return schema ? { schema } : { error: text.replace(/\s+/g, ' ') };
}

/** While the load is guarded, a client could call another user's function with that user's rights. */
async function loadDump(copy: Copy, name: string, load: 'schema' | 'data'): ReturnType<typeof dumpSchema> {
  const limit = (connections: number) =>
    copy.target().run(`ALTER DATABASE ${escapeIdentifier(name)} CONNECTION LIMIT ${connections}`);
  await limit(0);
  await copy
    .target()
    .ask(
      `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = $1 AND ${isUser('usesysid')}`,
      [name],
    );
  const dumped = await dumpSchema(copy, name, load);
  await limit(-1);
  return dumped;
}

export function creation({ name, encoding, collate, ctype, provider, locale }: SourceDatabase): string {
  const options = {
    ...{ ENCODING: encoding, LC_COLLATE: collate, LC_CTYPE: ctype },
    ...(provider === 'i' && { LOCALE_PROVIDER: 'icu', ICU_LOCALE: locale }),
    ...(provider === 'b' && { LOCALE_PROVIDER: 'builtin', BUILTIN_LOCALE: locale }),
  };
  const words = Object.entries(options).map(([option, value]) => `${option} ${escapeLiteral(value ?? '')}`);
  return `CREATE DATABASE ${escapeIdentifier(name)} TEMPLATE template0 ${words.join(' ')}`;
}

/** What belongs to no database. Returns the roles that it has locked. */
export async function copyGlobals(copy: Copy): Promise<string[]> {
  const locked = await copyRoles(copy);
  if (copy.isUpgrade)
    await copyTablespaces(copy, (path) => runProgram(copy.target(), `mkdir -p ${shellWord(path)}`));
  return locked;
}

/** Ends the replication of a database, and drops it on the target. */
export async function dropDatabase(copy: Copy, name: string): Promise<void> {
  const { link, source, target } = copy;
  const isThere = (await target().ask('SELECT FROM pg_database WHERE datname = $1', [name])).length > 0;
  await assertIsTarget(copy);
  const subscriptions = isThere ? await unsubscribe(copy, name) : [];
  // PostgreSQL names the slots of an unfinished first copy after the subscription.
  const system = await systemOf(target());
  await dropSlots(
    source(),
    `slot_name ~ '^(${slotOf(link, name)}|pg_(${subscriptions.join('|')})_sync_[0-9]+_${system})$'`,
  );
  if (!isThere) return;
  await target().run(`ALTER DATABASE ${escapeIdentifier(name)} IS_TEMPLATE false; ${forgetting(name)}`);
  if (!isLasting(name)) await target().run(`DROP DATABASE ${escapeIdentifier(name)} WITH (FORCE)`);
}

/** Replaces the target's database with one that has the source's schema, or its data too. Returns the error of the dump or the load. */
export async function loadDatabase(
  copy: Copy,
  database: SourceDatabase,
  load: 'schema' | 'data',
): Promise<string | undefined> {
  const { target, isUpgrade } = copy;
  const { name, tablespace } = database;
  await dropDatabase(copy, name);
  if (!isLasting(name))
    await target().run(
      `${creation(database)}${isUpgrade ? ` TABLESPACE ${escapeIdentifier(tablespace)}` : ''}`,
    );
  // From here on, the plan leaves its owner alone. It may have taken it a moment ago.
  await target().run(
    `ALTER DATABASE ${escapeIdentifier(name)} SET ${progressSetting} = ''; ALTER DATABASE ${escapeIdentifier(name)} RESET ${managedSetting}`,
  );
  const template = isUpgrade && name === 'postgres' && (await loadDump(copy, 'template1', 'schema'));
  const dumped = template && 'error' in template ? template : await loadDump(copy, name, load);
  if ('error' in dumped) return dumped.error;
  await copyAccess(copy, name);
  const loaded = await schemaDigest(target(name));
  await target().run(
    [
      ...(isUpgrade ? [] : await closing(copy, name)),
      recording(name, { stage: 'loaded', ...dumped, loaded }),
    ].join('; '),
  );
  return undefined;
}

/** Statements for the target of a migration, which has clients and a spec of its own. */
async function closing({ source, target }: Copy, name: string): Promise<string[]> {
  const settings = [
    // The server's own setting ends when the promotion begins, and this one when the sequences are set.
    'default_transaction_read_only = on',
    // As after a restore, initSql does not run on data.
    ...((await hasTables(source(name))) ? [`quorate.initialized = 'yes'`] : []),
  ];
  return [
    ...settings.map((setting) => `ALTER DATABASE ${escapeIdentifier(name)} SET ${setting}`),
    ...(await renewingGrants(target())),
  ];
}

/** Takes the tables that have lost their replica identity out of the publication. Returns whether there were any. */
export async function withdrawKeyless({ link, source }: Copy, name: string): Promise<boolean> {
  const tables = await textsOf(
    source(name),
    `SELECT ${relationName} FROM ${relations} JOIN pg_publication_rel ON prrelid = pg_class.oid
      JOIN pg_publication ON pg_publication.oid = prpubid WHERE pubname = $1 AND ${isUnpublishable}`,
    [publicationOf(link)],
  );
  for (const table of tables)
    await source(name).ask(onSource(`ALTER PUBLICATION ${publicationOf(link)} DROP TABLE ONLY ${table}`));
  return tables.length > 0;
}

/** FOR ALL TABLES would need a superuser, and would break the UPDATEs of a later table without a key. */
async function publish(database: Database, publication: string): Promise<void> {
  if ((await database.ask('SELECT FROM pg_publication WHERE pubname = $1', [publication])).length === 0)
    await database.ask(onSource(`CREATE PUBLICATION ${publication}`));
  const tables = (await unpublishedIn(database, publication)).map((table) => `ONLY ${table}`);
  // One lock at a time cannot deadlock with the users' DDL.
  for (const table of tables)
    await database.run(
      onSource(`SET LOCAL lock_timeout = '10s'; ALTER PUBLICATION ${publication} ADD TABLE ${table}`),
    );
}

export async function subscribe(copy: Copy, name: string, progress: Progress): Promise<void> {
  const { link, source, target } = copy;
  const [slot, publication] = [slotOf(link, name), publicationOf(link)];
  if (!(await hasTables(source(name))))
    return void (await target().run(recording(name, { ...progress, stage: 'empty' })));
  await publish(source(name), publication);
  await source(name).run(
    `SELECT pg_create_logical_replication_slot($1, 'pgoutput') WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = $1)`,
    [slot],
  );
  const applier = await applierFor(target(name), {
    database: name,
    subscription: slot,
    major: partsOf(link.version).major,
  });
  const options = [
    'create_slot = false',
    // The source forgets what is confirmed, so the replicas must have it first. Otherwise a failover would lose it.
    `synchronous_commit = ${copy.isUpgrade ? 'off' : 'on'}`,
    ...applier.options,
  ];
  const conninfo = escapeLiteral(migrationConninfo(serverOf(link), name));
  await target(name).run(
    [
      `CREATE SUBSCRIPTION ${slot} CONNECTION ${conninfo} PUBLICATION ${publication} WITH (${options.join(', ')})`,
      ...applier.statements,
      recording(name, { ...progress, stage: 'subscribed' }),
    ].join('; '),
  );
}

/** Needs no connection to the source, and leaves the slot there. An upgrade's dump has the users' subscriptions too. Returns the OIDs. */
export async function unsubscribe({ link, target, isUpgrade }: Copy, database: string): Promise<number[]> {
  const found = await target().ask<{ oid: number; name: string }>(
    `SELECT oid, quote_ident(subname) AS name FROM pg_subscription
      WHERE subdbid = (SELECT oid FROM pg_database WHERE datname = $1) AND (subname = $2 OR ${isUpgrade})`,
    [database, slotOf(link, database)],
  );
  // During the first copy, DROP would try to connect, and wait for a source that is gone.
  const changes = ['DISABLE', 'SET (slot_name = NONE)', `CONNECTION 'host=/nonexistent'`];
  for (const { name } of found) {
    await target(database).run(changes.map((change) => `ALTER SUBSCRIPTION ${name} ${change}`).join('; '));
    const isOwn = name === slotOf(link, database);
    await target(database).run(`DROP SUBSCRIPTION ${name}; ${isOwn ? dropApplier(database) : ''}`);
  }
  return found.map(({ oid }) => oid);
}

/** A WAL sender whose subscriber is gone holds its slot until it times out. Throws while one does. */
export async function releaseSlots(source: Database, condition: string): Promise<void> {
  await source.ask(
    `SELECT pg_terminate_backend(active_pid), pg_sleep(0.2) FROM pg_replication_slots WHERE active AND ${condition}`,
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
