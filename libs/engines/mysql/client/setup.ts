import type { Connection as Session } from 'mysql2/promise';
import {
  failureOf,
  messageOf,
  type Setup,
  setupLimitMs,
  withInitSqlLimit,
} from '../../../sdk/internal/engine.ts';
import { isMysqlError, mysqlError } from '../errors.ts';
import { membersUser } from '../pod/start.ts';
import { attributesOf, setAttributes } from './accounts.ts';
import { runWithoutRows } from './driver.ts';
import type { Ask } from './rights.ts';
import { codeOf } from './session.ts';

/** A database's character set and init SQL. The members' account has the outcomes, and how many entries have run. */

export const setups = `(SELECT JSON_EXTRACT(attribute, '$.setups')
  FROM information_schema.user_attributes WHERE user = '${membersUser}' AND host = '%')`;

export const localeClause = ({ characterSet, collation }: Setup['locale'] = {}): string =>
  `${characterSet ? `CHARACTER SET ${characterSet}` : ''} ${collation ? `COLLATE ${collation}` : ''}`;

/** DDL commits by itself, so an entry that has succeeded is never repeated. */
async function runInitSql(ask: Ask, setup: Setup, logIn: () => Promise<Session>): Promise<void> {
  const { database, initSql } = setup;
  const { initSql: progress = {} } = await attributesOf<{ initSql: Record<string, number | 'done'> }>(
    ask,
    membersUser,
  );
  const done = Object.hasOwn(progress, database) ? (progress[database] ?? 0) : 0;
  if (done === 'done' || initSql.length === 0) return;
  const record = (state: number | 'done') =>
    setAttributes(ask, membersUser, { initSql: { [database]: state } });
  const endMs = Date.now() + setupLimitMs(setup);
  const session = await logIn().catch(refused);
  try {
    for (const [index, sql] of [...initSql.entries()].slice(done)) {
      await runWithoutRows(session, { sql, timeout: Math.max(1, endMs - Date.now()) }).catch(refused);
      await record(index + 1);
    }
    await record('done');
  } finally {
    // A statement that has timed out is still running.
    await ask(`KILL ${Number(session.threadId)}`).catch(() => undefined);
    session.destroy();
  }
}

function refused(error: { errno?: number; code?: string }): never {
  const isLost = codeOf(error.errno) === 'MYSQL_UNREACHABLE' && error.code !== 'PROTOCOL_SEQUENCE_TIMEOUT';
  throw mysqlError(isLost ? 'MYSQL_UNREACHABLE' : 'MYSQL_REFUSED', messageOf(error));
}

/** Records a refusal instead of throwing it. `logIn` opens a session of the owner in that database. */
export async function setUpDatabase(ask: Ask, setup: Setup, logIn: () => Promise<Session>): Promise<void> {
  const { database, locale, version } = setup;
  const record = (outcome: string) => setAttributes(ask, membersUser, { setups: { [database]: outcome } });
  try {
    if (locale) await ask(`ALTER DATABASE \`${database}\` ${localeClause(locale)}`);
    const tooLarge = (error: unknown) => Promise.reject(mysqlError('MYSQL_REFUSED', messageOf(error)));
    await withInitSqlLimit(() => runInitSql(ask, setup, logIn), tooLarge);
    await record(version);
  } catch (error) {
    if (!isMysqlError(error, 'MYSQL_REFUSED')) throw error;
    await record(failureOf(setup, error));
  }
}
