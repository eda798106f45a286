import pg from 'pg';
import { postgresCanaries } from '../../workloads/canaries.ts';
import { drawStatement, withIdentities } from '../../workloads/postgres.ts';
import type { Access, Binding, Driver } from '../driver.ts';
import { asAdmin, loginByHand, loginOf, passwordByHand } from './support/login.ts';
import { briefly, connector, ignore, onClose, timeoutMs } from './support/scope.ts';
import { settingsWithout } from './support/settings.ts';

const omitted = [
  /^(cluster_name|listen_addresses|primary_conninfo|primary_slot_name|synchronous_standby_names|synchronized_standby_slots)$/,
  /^(in_hot_standby|transaction_read_only|restore_command)$/,
];

async function open(binding: Binding): Promise<pg.Client> {
  const { host, port, auth, tls } = loginOf(binding);
  const client = new pg.Client({
    host,
    port,
    user: auth?.username,
    password: auth?.password,
    database: binding['database'],
    ssl: tls ?? false,
    connectionTimeoutMillis: timeoutMs,
  });
  client.on('error', ignore);
  onClose(() => client.end());
  await client.connect();
  return client;
}

const openAsAdmin = (access: Access) =>
  open({ ...access.binding, ...asAdmin('quorate-admin', access), host: access.member });

const onMember =
  (...statements: string[]) =>
  (access: Access) =>
    briefly(async () => {
      const client = await openAsAdmin(access);
      for (const statement of statements) await client.query(statement);
    });

const alterSystem = (setting: string) => onMember(`ALTER SYSTEM SET ${setting}`, 'SELECT pg_reload_conf()');

export const driver: Driver = {
  connect: connector(async (binding) => {
    const client = await open(binding);
    return {
      async prepare() {
        await client.query('CREATE TABLE IF NOT EXISTS explore (key text PRIMARY KEY, value text NOT NULL)');
      },
      async write({ key, value }) {
        const insert = 'INSERT INTO explore VALUES ($1, $2) ON CONFLICT DO NOTHING';
        const { rowCount } = await client.query(insert, [key, value]);
        return rowCount === 1 ? { slot: key } : undefined;
      },
      read: async (key) =>
        (await client.query('SELECT value FROM explore WHERE key = $1', [key])).rows[0]?.value,
      begin: () => client.query('BEGIN'),
      remove: (key) => client.query('DELETE FROM explore WHERE key = $1', [key]),
      async readAll() {
        const [state] = (await client.query("SELECT pg_is_in_recovery(), to_regclass('explore')")).rows;
        if (state.pg_is_in_recovery) throw new Error('the server is a standby');
        if (state.to_regclass === null) return {};
        const { rows } = await client.query('SELECT key, value FROM explore');
        return Object.fromEntries(rows.map(({ key, value }) => [key, value]));
      },
    };
  }),
  startedAt: (access) =>
    briefly(async () => {
      const { rows } = await (await openAsAdmin(access)).query(
        'SELECT pg_postmaster_start_time()::text AS at',
      );
      return rows[0].at;
    }),
  settings: (access) =>
    briefly(async () => {
      const { rows } = await (await openAsAdmin(access)).query('SHOW ALL');
      return settingsWithout(
        omitted,
        rows.map(({ name, setting }) => [name, setting]),
      );
    }),
  allowWrites: onMember('ALTER SYSTEM RESET default_transaction_read_only', 'SELECT pg_reload_conf()'),
  changeSchema: (access, random, count) =>
    briefly(async () => {
      await (await openAsAdmin(access)).query('CREATE DATABASE workload').catch(ignore);
      const client = await openAsAdmin({ ...access, binding: { ...access.binding, database: 'workload' } });
      await client.query('SET ROLE postgres');
      for (let left = count; left > 0; left--)
        await client.query(`${drawStatement(random)}; ${withIdentities}`).catch(ignore);
    }),
  plantCanaries: (binding) =>
    briefly(async () => {
      const client = await open(binding);
      const [{ found }] = (await client.query("SELECT to_regclass('canary_view') AS found")).rows;
      if (found === null) await client.query(postgresCanaries().join('; '));
    }),
  // Popular charts have the application log in as postgres.
  async addLogins(access) {
    await onMember(
      'DROP ROLE IF EXISTS by_hand',
      `CREATE ROLE by_hand LOGIN PASSWORD '${passwordByHand}'`,
      `ALTER ROLE postgres PASSWORD '${passwordByHand}'`,
    )({ ...access, member: loginOf(access.binding).host });
    return [loginByHand, { ...loginByHand, username: 'postgres' }];
  },
  async session(binding) {
    const client = await open(binding);
    return (statement) => client.query(statement);
  },
  changeUserPassword: onMember(`ALTER ROLE reports PASSWORD '${passwordByHand}'`),
  byHand: {
    'change-setting': alterSystem("work_mem = '1234kB'"),
    'change-password': ({ binding }) =>
      briefly(async () => {
        await (await open(binding)).query(`ALTER ROLE CURRENT_USER PASSWORD '${passwordByHand}'`);
      }),
    'kill-connections': onMember(
      `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
       WHERE backend_type IN ('client backend', 'walsender') AND pid <> pg_backend_pid()`,
    ),
    'stop-replication': onMember('SELECT pg_wal_replay_pause()'),
    'read-only': alterSystem('default_transaction_read_only = on'),
    compact: (access) =>
      onMember('VACUUM', 'CHECKPOINT')({ ...access, member: loginOf(access.binding).host }),
  },
};
