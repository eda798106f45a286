import { type DriftCheck, refusesPassword } from '../../../sdk/engine.ts';
import { variablesIn } from '../config.ts';
import { isMysqlError } from '../errors.ts';
import { createConnection } from './driver.ts';
import { staysReadOnly } from './read-only.ts';
import { sessionWith } from './session.ts';
import { literalOf, setVariables } from './set-variables.ts';
import { endSessions, userDrift } from './users.ts';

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
    const [row] = await ask<{ isClosed: number; isMeant: number; hash: string | null }>(
      `SELECT @@super_read_only AS isClosed, (${staysReadOnly}) OR NOT @@group_replication_single_primary_mode OR NOT EXISTS (
          SELECT * FROM performance_schema.replication_group_members WHERE member_id = @@server_uuid AND member_role = 'PRIMARY') AS isMeant,
        (SELECT HEX(authentication_string) FROM mysql.user WHERE user = 'root' AND host = '%' AND NOT @@super_read_only) AS hash`,
    );
    const differing = running.filter(({ name, value }) => spelt(value ?? '') !== spelt(wanted[name] ?? ''));
    return {
      settings: Object.fromEntries(differing.map(({ name, value }) => [name, value ?? ''])),
      ...(Number(row?.isClosed) > 0 &&
        Number(row?.isMeant) === 0 && {
          readOnly:
            'super_read_only is on. A new primary applies its backlog first. Otherwise run SET GLOBAL read_only = OFF',
        }),
      ...(await userDrift(ask)),
      ...(await refusesPassword(host, [row?.hash ?? undefined, password], (given) =>
        logsIn(host, 'root', given),
      )),
    };
  },
  async checkUser(name, password) {
    const [row] = await ask<{ hash: string }>(
      `SELECT HEX(authentication_string) AS hash FROM mysql.user
        WHERE user = ? AND host = '%' AND account_locked = 'N' AND NOT @@super_read_only`,
      [name],
    );
    return refusesPassword(`${host} ${name}`, [row?.hash, password], (given) => logsIn(host, name, given));
  },
  async correct({ settings = [], password: isRefused, revokedUsers = [] }, { config, password }) {
    for (const name of revokedUsers) await endSessions(ask, name);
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
