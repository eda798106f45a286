import { type DriftCheck, refusesPassword } from '../../../sdk/internal/engine.ts';
import { variablesIn } from '../config.ts';
import { isMysqlError } from '../errors.ts';
import { createConnection } from './driver.ts';
import { sessionHookConflict } from './generated-keys.ts';
import { staysReadOnly } from './read-only.ts';
import { endRevokedSessions } from './revocation.ts';
import { sessionWith } from './session.ts';
import { literalOf, setVariables } from './set-variables.ts';
import { userDrift } from './users.ts';

type Ask = <Row extends object>(sql: string, values?: string[]) => Promise<Row[]>;

const accessDenied = 1045;

const logsIn = (host: string, user: string, password: string): Promise<boolean> =>
  createConnection(sessionWith({ host, user, password })).then(
    (session) => {
      session.destroy();
      return true;
    },
    (error: { errno?: number }) => (error.errno === accessDenied ? false : Promise.reject(error)),
  );

/**
 * A replica may lag, so its refusal does not count. The login still fills the cache of caching_sha2_password, which each
 * start empties. Without that entry a new primary would turn away the drivers that use neither TLS nor its RSA key.
 */
async function checkLogin(
  host: string,
  ask: Ask,
  user: string,
  password: string | undefined,
): Promise<{ password?: true }> {
  const [stored] = await ask<{ isClosed: number }>(
    `SELECT HEX(authentication_string) AS hash, @@super_read_only AS isClosed,
      (SELECT UNIX_TIMESTAMP() - variable_value FROM performance_schema.global_status WHERE variable_name = 'Uptime') AS startedAt
      FROM mysql.user WHERE user = ? AND host = '%' AND account_locked = 'N'`,
    [user],
  );
  return refusesPassword(
    `${host} ${user}`,
    [stored, password],
    async (given) => (await logsIn(host, user, given)) || Number(stored?.isClosed) > 0,
  );
}

const spelt = (value: string): string =>
  literalOf(value.replace(/^(on|true)$/i, '1').replace(/^(off|false)$/i, '0')).toLowerCase();

export const driftCheck = (host: string, ask: Ask): DriftCheck => ({
  respells: true,
  async find({ config, password }) {
    const wanted = variablesIn(config);
    const names = ['', ...Object.keys(wanted)];
    // An inert copy has its event scheduler disabled, whatever my.cnf says.
    const running = await ask<{ name: string; value: string | null }>(
      `SELECT variable_name AS name, variable_value AS value FROM performance_schema.global_variables
        WHERE variable_name IN (${names.map(() => '?')}) AND (variable_name, variable_value) <> ('event_scheduler', 'DISABLED')`,
      names,
    );
    const [row] = await ask<{ isClosed: number; isMeant: number }>(
      `SELECT @@super_read_only AS isClosed, (${staysReadOnly}) OR NOT @@group_replication_single_primary_mode OR NOT EXISTS (
          SELECT * FROM performance_schema.replication_group_members WHERE member_id = @@server_uuid AND member_role = 'PRIMARY') AS isMeant`,
    );
    const differing = running.filter(({ name, value }) => spelt(value ?? '') !== spelt(wanted[name] ?? ''));
    return {
      settings: Object.fromEntries(differing.map(({ name, value }) => [name, value ?? ''])),
      ...(Number(row?.isClosed) > 0 &&
        Number(row?.isMeant) === 0 && {
          readOnly:
            'super_read_only is on. A new primary applies its backlog first. Otherwise run SET GLOBAL read_only = OFF',
        }),
      ...(await sessionHookConflict(ask)),
      ...(await userDrift(ask)),
      ...(await checkLogin(host, ask, 'root', password)),
    };
  },
  checkUser: (name, password) => checkLogin(host, ask, name, password),
  endRevokedSessions: (users) => endRevokedSessions(ask, users),
  async correct({ settings = [], password: isRefused }, { config, password }) {
    for (const [name, value] of Object.entries(variablesIn(config)).filter(([each]) =>
      settings.includes(each),
    )) {
      await ask(`RESET PERSIST IF EXISTS ${name}`);
      // An option file accepts values that SET does not. The server has started with those.
      await setVariables(ask, { [name]: value }).catch((error: unknown) => {
        if (!isMysqlError(error, 'MYSQL_REFUSED')) throw error;
      });
    }
    if (isRefused && password) await ask('ALTER USER root IDENTIFIED BY ?', [password]);
  },
});
