import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import {
  type BackupAccess,
  type BackupFile,
  counted,
  messageOf,
  type OpenBackup,
} from '../../../sdk/internal/plan.ts';
import { cassandraError } from '../errors.ts';
import { leaseSeconds } from './agent.ts';
import { askAgent, openAgent } from './agent-client.ts';
import { partOf, schemaPart } from './parts.ts';
import { queryWithRetries, withRetries } from './retry.ts';
import { schemaAgreement, schemaOf } from './schema.ts';

/**
 * Takes a snapshot on all members at once. All must be up, because an acknowledged write may be on only one. Rejects
 * with CASSANDRA_RING_CHANGES if a member is down, or if the ring or schema changes meanwhile.
 */
export async function snapshotOf(hosts: string[], access: BackupAccess): Promise<OpenBackup> {
  const [first = ''] = hosts;
  const { version, members, mark, schema } = await queryWithRetries(first, access, async (session) => ({
    ...(await schemaAgreement(session)),
    schema: await schemaOf(session),
  }));
  const tables = Object.keys(schema.graceSeconds);
  if (hosts.length < members)
    throw cassandraError('CASSANDRA_RING_CHANGES', `${hosts.length} of ${members} members are ready`);
  const snapshots = await Promise.all(
    tables.length > 0 ? hosts.map((host) => take(host, tables, access)) : [],
  );
  if ((await queryWithRetries(first, access, schemaAgreement)).mark !== mark)
    throw cassandraError('CASSANDRA_RING_CHANGES', 'the schema or the ring changed during the snapshot');
  return {
    version,
    from: counted(members, 'member'),
    parts: [schemaPartOf(Buffer.from(JSON.stringify(schema, undefined, 2))), ...snapshots.flat()],
    counts: async () => ({ tables: tables.length }),
  };
}

const schemaPartOf = (text: Buffer): BackupFile => ({
  name: schemaPart,
  expectedBytes: text.length,
  open: () => Readable.from([text], { objectMode: false }),
});

/**
 * The parts of one member's snapshot, which is deleted after the last part is read. Views and indexes are omitted,
 * because a restore rebuilds them.
 */
async function take(host: string, tables: string[], access: BackupAccess): Promise<BackupFile[]> {
  const tag = `quorate-${randomUUID()}`;
  const keyspaces = [...new Set(tables.map((table) => table.split('.')[0] ?? ''))];
  // If neither request arrives, the agent deletes the snapshot when its lease expires.
  const tell = (what: 'keep' | 'clear') =>
    askAgent(host, access, { do: what, tag }).catch((error: unknown) =>
      console.error(`could not tell ${host} to ${what} its snapshot: ${messageOf(error)}`),
    );
  const keeping = setInterval(() => tell('keep'), (leaseSeconds * 1000) / 10).unref();
  const clear = () => {
    clearInterval(keeping);
    return tell('clear');
  };
  const { tables: sizes = {} } = await askAgent(host, access, { do: 'take', tag, keyspaces });
  const missing = tables.find((table) => sizes[table] === undefined);
  if (missing) throw cassandraError('CASSANDRA_AGENT_FAILED', `${host}: its snapshot lacks ${missing}`);
  const filled = Object.entries(sizes).filter(([table, bytes]) => tables.includes(table) && bytes > 0);
  if (filled.length === 0) await clear();
  return filled.map(([table, sizeBytes], index) => {
    async function* content() {
      yield* archiveOf({ host, tag, table, sizeBytes }, access);
      if (index === filled.length - 1) await clear();
    }
    return {
      name: partOf(table, host.split('.')[0] ?? ''),
      group: host,
      expectedBytes: sizeBytes,
      open: () => Readable.from(content(), { objectMode: false }),
    };
  });
}

/** A snapshot survives a member restart, so an interrupted download resumes. */
async function* archiveOf(
  { host, tag, table, sizeBytes }: { host: string; tag: string; table: string; sizeBytes: number },
  access: BackupAccess,
): AsyncGenerator<Buffer> {
  let offset = 0;
  let blocks: AsyncIterator<Buffer> | undefined;
  async function next(): Promise<Buffer> {
    if (!blocks) {
      const { rest, ...report } = await openAgent(host, access, { do: 'read', tag, table, offset });
      if (report.sizeBytes !== sizeBytes) {
        rest.destroy();
        throw cassandraError('CASSANDRA_AGENT_FAILED', `${host}: files of snapshot ${tag} are gone`);
      }
      blocks = rest[Symbol.asyncIterator]();
    }
    const reading = blocks;
    blocks = undefined;
    const { done, value } = await reading.next();
    if (done) throw new Error('the agent closed the connection');
    blocks = reading;
    return value;
  }
  try {
    while (offset < sizeBytes) {
      const block = await withRetries(host, access.signal, next);
      offset += block.length;
      yield block;
    }
  } finally {
    await blocks?.return?.();
  }
}
