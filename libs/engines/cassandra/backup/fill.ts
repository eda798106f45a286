import { randomUUID } from 'node:crypto';
import { json } from 'node:stream/consumers';
import type { Access, KeptPart } from '../../../engine/copying.ts';
import { QuorateError } from '../../../errors/catalogue.ts';
import { quoted, textIn } from '../cql.ts';

import { isCassandraError } from '../errors.ts';
import type { Login, Session } from '../session.ts';
import { askAgent } from './ask-agent.ts';
import { schemaPart, tableIn } from './parts.ts';
import { askPatiently, patiently } from './patient.ts';
import { agreedIn, describedIn, type Schema, statementsFor } from './schema.ts';

/**
 * Brings a backup into a ring of any size. Each member is given one archive after another, and its `sstableloader` sends each row to all
 * that are to have it. What is loaded twice counts once, so this may be begun again at any time.
 */
export async function fill(hosts: string[], parts: KeptPart[], access: Access): Promise<void> {
  const [first = ''] = hosts;
  const ask = <Result>(run: (session: Session) => Promise<Result>) => askPatiently(first, access, run);
  const schema = await schemaIn(parts);
  for (const statement of statementsFor(schema, await ask(describedIn)))
    await ask(({ query }) => query(statement));
  await ask(agreedIn);

  // `sstableloader` takes a password on its command line alone. So it comes as somebody who may do nothing but read the schema.
  const user: Login = { name: 'quorate loader', password: randomUUID() };
  const dropUser = ({ query }: Session) => query(`DROP ROLE IF EXISTS ${quoted(user.name)}`);
  await ask(async (session) => {
    await dropUser(session);
    await session.query(
      `CREATE ROLE ${quoted(user.name)} WITH LOGIN = true AND PASSWORD = ${textIn(user.password)}`,
    );
  });
  const left = parts.filter(({ name }) => name !== schemaPart).values();
  await Promise.all(
    hosts.map(async (host) => {
      for (const part of left)
        await patiently(host, access.signal, () => load(part, host, user, access), mayPass);
    }),
  );
  await ask(dropUser);
}

const load = ({ name, read }: KeptPart, host: string, user: Login, access: Access): Promise<void> =>
  read(async (archive) => {
    await askAgent(host, access, { do: 'load', table: tableIn(name), user }, archive);
  });

/** It fails while any member restarts. What was loaded in hours before need not be loaded again for that. */
const mayPass = (error: unknown): boolean => isCassandraError(error, 'CASSANDRA_AGENT_FAILED');

async function schemaIn(parts: KeptPart[]): Promise<Schema> {
  let schema: Schema | undefined;
  await parts
    .find(({ name }) => name === schemaPart)
    ?.read(async (content) => {
      schema = (await json(content)) as Schema;
    });
  if (schema) return schema;
  throw new QuorateError('BACKUP_DAMAGED', `it has no ${schemaPart}, so it is no snapshot of Cassandra`);
}
