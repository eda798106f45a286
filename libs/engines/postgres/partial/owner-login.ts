import { randomBytes } from 'node:crypto';
import type { Client } from 'pg';
import { messageOf, type Part, refusal } from '../../../sdk/internal/engine.ts';
import type { ToolTarget } from '../backup/tools.ts';
import { tlsOptions } from '../client/connection.ts';
import { createClient, escapeIdentifier, escapeLiteral } from '../client/driver.ts';
import { verifierOf } from '../client/users.ts';
import { clientPort } from '../pod/files.ts';
import { loginOptions, loginSettings, parserSettings } from '../session-settings.ts';
import { optionsOf, type Side } from './side.ts';

/**
 * A table is restored into a database that is in use, where user-code/guard.ts cannot work. So no superuser loads or moves it. A login that
 * exists only meanwhile does, as a member of the table's owner. Code that resets the role gains nothing.
 */

const roleOf = ({ id }: Part): string => `quorate-restore-${id}`;

export async function dropLogin({ server }: Side, part: Part): Promise<void> {
  const role = roleOf(part);
  if ((await server().ask('SELECT FROM pg_roles WHERE rolname = $1', [role])).length === 0) return;
  await server().run(`ALTER ROLE "${role}" NOLOGIN`);
  await server().ask('SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = $1', [role]);
  // The owner's code may have given it objects, also in another database. It can no longer log in then.
  await server()
    .run(`DROP ROLE "${role}"`)
    .catch((error: unknown) => console.error(`the role ${role} stays: ${messageOf(error)}`));
}

export interface OwnerLogin {
  /** For psql. */
  target: ToolTarget;
  session: Client;
}

export async function asOwner<Result>(
  side: Side,
  part: Part,
  owner: string,
  work: (login: OwnerLogin) => Promise<Result>,
): Promise<Result> {
  const { host, access, application, server } = side;
  const [login, { database }] = [{ user: roleOf(part), password: randomBytes(24).toString('hex') }, part];
  const connect = `CONNECT ON DATABASE ${escapeIdentifier(database)}`;
  await server().run(
    `DO 'BEGIN CREATE ROLE "${login.user}"; EXCEPTION WHEN duplicate_object THEN NULL; END';
    ALTER ROLE "${login.user}" LOGIN PASSWORD ${escapeLiteral(verifierOf(login.password))}; ALTER ROLE "${login.user}" RESET ALL;
    GRANT ${escapeIdentifier(owner)} TO "${login.user}"`,
  );
  // Members do not inherit SUPERUSER.
  const needsGrant = await server().ask(`SELECT FROM pg_roles WHERE rolname = $1 AND rolsuper`, [owner]);
  if (needsGrant.length > 0) await server().run(`GRANT ${connect} TO "${login.user}"`);
  const settings = { role: owner, statement_timeout: 0, lock_timeout: 0 };
  const session = createClient({
    ...{ host, port: clientPort, database, ...login, application_name: application, keepAlive: true },
    options: loginOptions({
      ...loginSettings,
      ...parserSettings,
      ...settings,
      default_transaction_read_only: 'off',
    }),
    ...tlsOptions(optionsOf(side).tls),
  }).on('error', () => undefined);
  const end = (): void => void session.end().catch(() => undefined);
  access.signal.addEventListener('abort', end);
  try {
    await session.connect().catch((error: { code?: string }) => {
      const isRefused = error.code === '28000' || error.code === '42501';
      throw isRefused
        ? refusal(
            `a table is restored by a login of its owner ${owner}, and that is refused: ${messageOf(error)}`,
          )
        : error;
    });
    return await work({ session, target: { host, access, application, database, login, settings } });
  } finally {
    access.signal.removeEventListener('abort', end);
    end();
    // The next attempt or `discard` does it, if the primary is lost.
    await (needsGrant.length > 0 ? server().ask(`REVOKE ${connect} FROM "${login.user}"`) : Promise.resolve())
      .then(() => dropLogin(side, part))
      .catch(() => undefined);
  }
}
