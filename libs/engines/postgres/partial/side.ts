import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type BackupAccess,
  type ClusterAccess,
  hasPrefix,
  type MemberOptions,
  messageOf,
  type Part,
  refusal,
} from '../../../sdk/internal/engine.ts';
import { pgDump, psql, type ToolTarget } from '../backup/tools.ts';
import { rightsThrough } from '../client/rights.ts';
import { primaryOf } from '../contents/index.ts';
import { databasesOf, type SourceDatabase, textsOf } from '../source/catalog.ts';
import { memberConfig, openPool, type Server } from '../source/connections.ts';

/** The primary of the running cluster or of the scratch cluster, and what both kinds of part need of them. */

export interface Side extends ClusterAccess {
  host: string;
  server: Server;
  /** With connections of its own. */
  newServer(host?: string): Server;
  /** The application_name of this attempt. */
  application: string;
}

const applicationOf = ({ id }: Part): string => `quorate-restore-${id}`;

export async function connectSide({ hosts, access }: ClusterAccess, part: Part): Promise<Side> {
  const host = await primaryOf(hosts, access);
  const application = `${applicationOf(part)}-${randomBytes(4).toString('hex')}`;
  const newServer = (at = host): Server =>
    openPool(access.signal, { isLasting: true })(() => ({
      ...memberConfig(at, access),
      application_name: application,
    }));
  return { hosts, access, host, application, newServer, server: newServer() };
}

export const optionsOf = ({
  host,
  access: { password, tls, signal },
}: {
  host: string;
  access: BackupAccess;
}): MemberOptions => ({
  ...{ timeoutMs: 60_000, signal, password },
  tls: tls && { authority: tls.authority, name: host },
});

/** Resolves once their sessions are gone. One may still commit until then. */
export async function endEarlierAttempts({ server, application }: Side, part: Part): Promise<void> {
  const terminate = (): Promise<unknown[]> =>
    server().ask(
      'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE starts_with(application_name, $1) AND application_name <> $2',
      [applicationOf(part), application],
    );
  while ((await terminate()).length > 0) await sleep(50);
}

export const hasDatabase = async ({ server }: Side, name: string): Promise<boolean> =>
  (await server().ask('SELECT FROM pg_database WHERE datname = $1::text', [name])).length > 0;

export function assertFits(name: string): void {
  if (Buffer.byteLength(name) > 63) throw refusal(`${name} is longer than PostgreSQL's 63 bytes`);
}

export async function databaseIn({ server }: Side, name: string): Promise<SourceDatabase> {
  const found = (await databasesOf(server())).find((each) => each.name === name);
  // DROP DATABASE marks it first, and commits last.
  const isDropping = await server().ask('SELECT FROM pg_database WHERE datname = $1 AND datconnlimit = -2', [
    name,
  ]);
  if (!found || isDropping.length > 0) throw refusal(`there was no database ${name} at that time`);
  // The scratch cluster is disposable.
  if (!found.isReadable)
    await server().ask('UPDATE pg_database SET datallowconn = true WHERE datname = $1', [name]);
  return found;
}

/** A dump fails at the first owner or grantee that does not exist. */
export async function assertRolesExist({ server }: Side, roles: string[]): Promise<void> {
  const missing = await textsOf(
    server(),
    'SELECT DISTINCT name FROM unnest($1::text[]) AS name WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = name) ORDER BY 1',
    [roles],
  );
  if (missing.length > 0)
    throw refusal(
      `the backup has objects or grants of roles that no longer exist: create ${missing.join(', ')}`,
    );
}

/** What is in a database and reaches beyond the tenant's own names. */
export async function rightsBeyond({ server }: Side, { database, tenant }: Part): Promise<string[]> {
  if (!tenant) return [];
  const ofOwners = await rightsThrough((text, name) => server(name).run(text), database, '');
  const others = await textsOf(
    server(database),
    `SELECT 'the extension ' || extname FROM pg_extension WHERE extname <> ALL ($1)
        AND NOT EXISTS (SELECT FROM pg_available_extension_versions WHERE name = extname AND (trusted OR NOT superuser))
      UNION SELECT format('a privilege of %s on %s', pg_get_userbyid(refobjid), pg_describe_object(classid, objid, 0))
        FROM pg_shdepend JOIN pg_database ON pg_database.oid = dbid WHERE datname = current_database() AND deptype = 'a'
          AND (objid < 16384 AND classid <> 'pg_namespace'::regclass OR classid::regclass::text ~ '^pg_foreign_')`,
    [tenant.extensions],
  );
  return [
    ...ofOwners.filter(({ on }) => !hasPrefix(tenant.prefix, on ?? '')).map(({ text }) => text),
    ...others,
  ];
}

interface Piping {
  part: Part;
  from: Side;
  encoding: string;
  args: string[];
  into: ToolTarget;
  /** A line near the beginning of the dump that is left out. */
  skipped?: string;
  progress(doneBytes: number): void;
}

/** pg_dump's settings come first, and then the schemas. */
const headBytes = 4096;

/** Pipes pg_dump of the scratch cluster into psql. */
export async function pipeDump({
  part,
  from,
  encoding,
  args,
  into,
  skipped,
  progress,
}: Piping): Promise<void> {
  let failure: unknown;
  function checked(head: Buffer): Buffer {
    const text = head.toString('latin1');
    // Releases without this command also let a crafted name end a comment of the dump.
    if (part.tenant && !/^\\restrict /m.test(text))
      throw refusal(
        'a tenant can restore only with the pg_dump of PostgreSQL 13.22, 14.19, 15.14, 16.10, 17.6 or later',
      );
    return Buffer.from(skipped ? text.replace(`\n${skipped}\n`, '\n') : text, 'latin1');
  }
  async function* blocks(): AsyncGenerator<Buffer> {
    let [head, bytes]: [Buffer | undefined, number] = [Buffer.alloc(0), 0];
    try {
      for await (const block of pgDump({ ...from, database: part.database }, encoding, [
        '--no-subscriptions',
        ...args,
      ])) {
        bytes += block.length;
        progress(bytes);
        if (!head) yield block;
        else head = Buffer.concat([head, block]);
        if (!head || head.length < headBytes) continue;
        yield checked(head);
        head = undefined;
      }
      if (head) yield checked(head);
    } catch (error) {
      failure = error;
      throw error;
    }
  }
  // The journal's next commit waits for the standbys.
  const settings = { synchronous_commit: 'local', client_min_messages: 'error', ...into.settings };
  await psql({ ...into, settings }, Readable.from(blocks(), { objectMode: false })).catch(
    (error: unknown) => {
      if (failure) throw failure;
      // A lost connection or a shutdown is FATAL, and a demoted primary is read-only.
      const [, why] = /\bERROR: +(?!.*(?:read-only|deadlock|canceling))(.*)/.exec(messageOf(error)) ?? [];
      throw why === undefined ? error : refusal(`PostgreSQL refuses the copy: ${why}`);
    },
  );
}
