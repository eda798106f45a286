import { isDeepStrictEqual } from 'node:util';
import { rolesIn } from '../../../sdk/internal/plan.ts';
import { membersUser } from '../pod/start.ts';
import { type AccountOptions, accountOptions, type Privilege } from '../users.ts';
import { allOf, attributesOf, endSessions, isPlainName } from './accounts.ts';
import { keepSessionHook, refuseIfHookIsTaken } from './generated-keys.ts';
import { endAfterWithdrawal } from './revocation.ts';
import type { Ask } from './rights.ts';
import { changeRecord, recordOf } from './user-records.ts';

const global = (...names: string[]): Privilege[] => names.map((privilege) => ({ privilege }));

const privilegesIn = ({
  superuser,
  replication,
  monitoring,
  privileges = [],
}: AccountOptions): Privilege[] => [
  ...(superuser ? global('ALL', 'GRANT OPTION') : []),
  // A consistent snapshot needs the last two.
  ...(replication ? global('REPLICATION SLAVE', 'REPLICATION CLIENT', 'RELOAD', 'SHOW DATABASES') : []),
  ...(monitoring
    ? [...global('PROCESS', 'REPLICATION CLIENT'), { privilege: 'SELECT', database: 'performance_schema' }]
    : []),
  ...privileges,
];

const statementFor = async (ask: Ask, { privilege, database }: Privilege): Promise<string> =>
  `${privilege} ON ${database === undefined ? '*.*' : await allOf(ask, database)}`;

const without = <Each>(all: Each[], others: Each[]): Each[] =>
  all.filter((each) => !others.some((other) => isDeepStrictEqual(each, other)));

export async function keepOptions(ask: Ask, name: string, options: AccountOptions): Promise<void> {
  const { quorateOptions: text } = await recordOf(ask, name);
  if (text === undefined && Object.keys(options).length === 0) return;
  // The record can be edited on the server.
  const before = accountOptions.parse(JSON.parse(text ?? '{}'));
  const lost = without(privilegesIn(before), privilegesIn(options));
  const lostRoles = without(rolesIn(before), rolesIn(options));
  // With RELOAD, one of its sessions could hold the global read lock.
  if (lost.some(({ database }) => database === undefined)) await endSessions(ask, name);
  for (const each of lost)
    await statementFor(ask, each)
      .then((what) => ask(`REVOKE IF EXISTS ${what} FROM ?`, [name]))
      .catch((error: unknown) => {
        if (!wasNeverGiven(error)) throw error;
      });
  for (const role of lostRoles) await ask('REVOKE IF EXISTS ? FROM ?', [role, name]);
  if (lost.length > 0) await restoreOwnership(ask, name);
  if (lost.length + lostRoles.length > 0) await endAfterWithdrawal(ask, name);
  if ((before.connectionLimit ?? options.connectionLimit) !== undefined)
    await ask(`ALTER USER ? WITH MAX_USER_CONNECTIONS ${Number(options.connectionLimit ?? 0)}`, [name]);
  if (options.generatedPrimaryKeys && !before.generatedPrimaryKeys) await refuseIfHookIsTaken(ask);
  // Recorded first, so that no privilege is ever given without a record.
  await changeRecord(ask, name, {
    quorateOptions: Object.keys(options).length > 0 ? JSON.stringify(options) : null,
  });
  for (const each of privilegesIn(options)) await ask(`GRANT ${await statementFor(ask, each)} TO ?`, [name]);
  for (const role of rolesIn(options)) await ask('GRANT ? TO ?', [role, name]);
  if (rolesIn(options).length > 0) await activateRoles(ask, name);
  // Here too, so that the choice holds as soon as the user has its binding.
  if (before.generatedPrimaryKeys ?? options.generatedPrimaryKeys) await keepSessionHook(ask);
}

/** Names each role, because ALL would include the mandatory roles, which may differ between the members. */
async function activateRoles(ask: Ask, name: string): Promise<void> {
  const roles = await ask<{ user: string; host: string }>(
    "SELECT from_user AS user, from_host AS host FROM mysql.role_edges WHERE to_user = ? AND to_host = '%'",
    [name],
  );
  const values = [...roles.flatMap(({ user, host }) => [user, host]), name];
  await ask(`SET DEFAULT ROLE ${roles.map(() => '?@?').join(', ')} TO ?`, values);
}

/** A privilege that MySQL does not know, or not on a database, was recorded and then refused. So was a name that `allOf` refuses. */
function wasNeverGiven(error: unknown): boolean {
  const { fields } = error as { fields?: { errno?: number } };
  return error instanceof RangeError || [1064, 1149, 1221, 3619].includes(fields?.errno ?? 0);
}

/** A revocation may have taken what the user has as an owner. */
async function restoreOwnership(ask: Ask, name: string): Promise<void> {
  const { databases = {} } = await attributesOf<{ databases: Record<string, string> }>(ask, membersUser);
  for (const [database, owner] of Object.entries(databases))
    if (owner === name && isPlainName(database))
      await ask(`GRANT ALL ON ${await allOf(ask, database)} TO ?`, [name]);
}
