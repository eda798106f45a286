import { mysqlError } from '../errors.ts';
import { membersUser } from '../pod/start.ts';
import type { Ask } from './rights.ts';

/**
 * Applies a user's `generatedPrimaryKeys` to its sessions.
 *
 * MySQL has `sql_generate_invisible_primary_key` for each session, but the privilege to set it would also let a user turn off the
 * binlog. So a procedure sets it with Quorate's rights, and `init_connect` calls that at each login.
 *
 * A login fails if `init_connect` does, so every account must be able to call the procedure, also one that was made by hand. That is
 * why it is granted to a mandatory role. The procedure and the role replicate. The two variables do not: they are called the hook
 * here, and each member has the hook only while a user needs it, and the procedure and its grant exist.
 */

const role = 'quorate-session';
const procedure = 'begin_session';

const records = `FROM mysql.user AS own WHERE own.user = '${membersUser}' AND own.host = '%'`;

/** The read may have begun a transaction, with autocommit off. */
const definition = `CREATE PROCEDURE IF NOT EXISTS quorate.${procedure}() SQL SECURITY DEFINER BEGIN
  DECLARE choice TEXT;
  DECLARE CONTINUE HANDLER FOR SQLEXCEPTION, NOT FOUND BEGIN END;
  SELECT JSON_VALUE(JSON_UNQUOTE(JSON_EXTRACT(own.user_attributes, CONCAT('$.metadata.users.',
    JSON_QUOTE(CONVERT(SUBSTRING_INDEX(USER(), '@', 1) USING utf8mb4)), '.quorateOptions'))), '$.generatedPrimaryKeys')
    INTO choice ${records};
  COMMIT;
  IF choice IS NOT NULL THEN SET SESSION sql_generate_invisible_primary_key = (choice = 'Enabled'); END IF;
END`;

const isNeeded = `EXISTS (SELECT * ${records}
  AND JSON_SEARCH(own.user_attributes, 'one', '%"generatedPrimaryKeys":%', NULL, '$.metadata.users.*.quorateOptions') IS NOT NULL)`;

const isCallable = `(EXISTS (SELECT * FROM mysql.procs_priv WHERE user = '${role}' AND db = 'quorate' AND routine_name = '${procedure}')
  AND EXISTS (SELECT * FROM information_schema.routines WHERE routine_schema = 'quorate' AND routine_name = '${procedure}'))`;

const call = `SET ROLE \`${role}\`; CALL quorate.${procedure}(); SET ROLE `;
const initConnect = `CONCAT('${call}', IF(@@activate_all_roles_on_login, 'ALL', 'DEFAULT'))`;

const hasOwnCall = `@@init_connect LIKE '${call}%'`;
const hasOwnRole = `@@mandatory_roles = '${role}'`;

/** The cluster's owner uses one of the two variables. */
const isTaken = `(NOT (@@init_connect = '' OR ${hasOwnCall}) OR NOT (@@mandatory_roles = '' OR ${hasOwnRole}))`;

const isDue = `(${isNeeded} AND NOT ${isTaken} AND ${isCallable})`;

/** A write on any other member would be an errant transaction. */
const mustCreate = `(${isNeeded} AND NOT @@read_only AND NOT ${isCallable} AND EXISTS (
  SELECT * FROM performance_schema.replication_group_members WHERE member_id = @@server_uuid AND member_role = 'PRIMARY'))`;

/** Whether `keepSessionHook` has something to do on this member. */
export const isSessionHookStale = `(IF(${isDue}, NOT (@@init_connect = ${initConnect} AND ${hasOwnRole}), ${hasOwnCall} OR ${hasOwnRole}) OR ${mustCreate})`;

const conflict =
  'generatedPrimaryKeys of a user has no effect while init_connect or mandatory_roles is set: remove those from my.cnf';

async function holds(ask: Ask, condition: string): Promise<boolean> {
  return (await ask(`SELECT 1 FROM DUAL WHERE ${condition}`)).length > 0;
}

/** For `DriftFact.manual`. */
export const sessionHookConflict = async (ask: Ask): Promise<{ manual?: string }> =>
  (await holds(ask, `${isTaken} AND ${isNeeded}`)) ? { manual: conflict } : {};

export async function refuseIfHookIsTaken(ask: Ask): Promise<void> {
  if (await holds(ask, isTaken)) throw mysqlError('MYSQL_REFUSED', conflict);
}

export async function keepSessionHook(ask: Ask): Promise<void> {
  if (!(await holds(ask, isSessionHookStale))) return;
  if (await holds(ask, mustCreate)) {
    await ask('CREATE DATABASE IF NOT EXISTS quorate');
    await ask(definition);
    await ask('CREATE ROLE IF NOT EXISTS ?', [role]);
    await ask(`GRANT EXECUTE ON PROCEDURE quorate.${procedure} TO ?`, [role]);
  }
  // The role comes before the call, and goes after it.
  if (await holds(ask, isDue)) {
    await ask('SET GLOBAL mandatory_roles = ?', [role]);
    await ask(`SET GLOBAL init_connect = ${initConnect}`);
    return;
  }
  if (await holds(ask, hasOwnCall)) await ask("SET GLOBAL init_connect = ''");
  if (await holds(ask, hasOwnRole)) await ask("SET GLOBAL mandatory_roles = ''");
}
