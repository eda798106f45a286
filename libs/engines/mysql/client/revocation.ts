import { endSessions } from './accounts.ts';
import type { Ask } from './rights.ts';
import { changeRecord, fieldOfAccount } from './user-records.ts';

/**
 * A session keeps its global privileges, its roles and its privileges on its current database. A REVOKE replicates, but the end of
 * the sessions does not. So the primary stamps the user's record, and each member ends the sessions of the accounts with a newer stamp than
 * its own. It notes that stamp in a variable that has had no effect since MySQL 5.7, because a secondary can write no table.
 */

const stampVariable = '@@GLOBAL.delayed_insert_limit';

/** No session is older than the server. */
const ownStamp = `GREATEST(${stampVariable},
  (SELECT 1000 * (UNIX_TIMESTAMP() - variable_value) FROM performance_schema.global_status WHERE variable_name = 'Uptime'))`;

/** In Unix milliseconds. */
const stamp = `CAST(${fieldOfAccount('quorateWithdrawn')} AS UNSIGNED)`;

const withdrawals = (ask: Ask): Promise<{ name: string; stamp: number }[]> =>
  ask(
    `SELECT user AS name, ${stamp} AS stamp FROM mysql.user AS account WHERE host = '%' AND ${stamp} > ${ownStamp}`,
  );

/** While an event or another user's session runs a stored program, it is listed under the definer's user and host. */
const sessions = "information_schema.processlist WHERE command <> 'Connect' AND LEFT(host, 1) <> '%'";

/** The list of sessions does not tell the accounts of one name apart. */
const revokedWithSessions = (ask: Ask): Promise<{ name: string }[]> =>
  ask(`SELECT user AS name FROM mysql.user AS account WHERE host = '%' AND ${fieldOfAccount('quorateRevoked')} IS NOT NULL
    AND user IN (SELECT user FROM ${sessions}) AND user NOT IN (SELECT user FROM mysql.user WHERE account_locked = 'N')`);

const namesOf = (rows: { name: string }[]): string[] => [...new Set(rows.map(({ name }) => name))].sort();

/** `DriftFact.revokedUsers`. */
export const revokedUsersAt = async (ask: Ask): Promise<string[]> =>
  namesOf([...(await revokedWithSessions(ask)), ...(await withdrawals(ask))]);

/** `names`: more users, whose revocation this member may not have applied yet. */
export async function endRevokedSessions(ask: Ask, names: string[]): Promise<void> {
  const withdrawn = await withdrawals(ask);
  for (const name of new Set([...names, ...namesOf([...(await revokedWithSessions(ask)), ...withdrawn])]))
    await endSessions(ask, name);
  if (withdrawn.length === 0) return;
  await ask(`SET ${stampVariable} = ${Math.max(...withdrawn.map((each) => Number(each.stamp)))}`);
}

/** Follows each REVOKE, before its record changes. The stamps grow even if a new primary's clock is behind. */
export async function endAfterWithdrawal(ask: Ask, name: string): Promise<void> {
  const [row] = await ask<{ next: number }>(
    `SELECT GREATEST(FLOOR(1000 * UNIX_TIMESTAMP(NOW(3))), COALESCE(MAX(${stamp}), 0) + 1) AS next FROM mysql.user AS account`,
  );
  await changeRecord(ask, name, { quorateWithdrawn: Number(row?.next) });
  await endRevokedSessions(ask, []);
}
