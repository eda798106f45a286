import { createConnection, type RowDataPacket } from 'mysql2';
import { mysqlCanaries } from '../../workloads/canaries.ts';
import { drawStatement } from '../../workloads/mysql.ts';
import type { Access, Binding, Driver } from '../driver.ts';
import { loginByHand, loginOf, passwordByHand } from './support/login.ts';
import { briefly, connector, ignore, onClose, timeoutMs } from './support/scope.ts';
import { settingsWithout } from './support/settings.ts';

type Query = (sql: string, values?: string[]) => Promise<RowDataPacket[]>;

const omitted = [
  /^(hostname|report_host|admin_address|(mysqlx_)?bind_address)$/,
  /^(server_id|server_uuid|pid_file|general_log_file|slow_query_log_file)$/,
  /^(gtid_(executed|owned|purged)|(super_)?read_only|relay_log(_basename|_index)?)$/,
  /^group_replication_(group_name|group_seeds|local_address|ip_allowlist|clone_threshold|view_change_uuid)$/,
];

/** With `isKept`, only the server ends the connection. Call it outside `briefly` then. */
async function open(binding: Binding, isKept = false): Promise<Query> {
  const { host, port, auth, tls } = loginOf(binding);
  const connection = createConnection({
    host,
    port,
    ...(auth && { user: auth.username, password: auth.password }),
    ...(tls && { ssl: { ...tls, verifyIdentity: true } }),
    // caching_sha2_password needs it without TLS.
    allowPublicKeyRetrieval: !tls,
    connectTimeout: timeoutMs,
  })
    .on('error', ignore)
    .promise();
  if (!isKept) onClose(() => connection.end());
  await connection.connect();
  return async (sql, values) => (await connection.query<RowDataPacket[]>(sql, values))[0];
}

/** The binding's user is root. */
const onMember = <T>({ binding, member }: Access, work: (query: Query) => Promise<T>) =>
  briefly(async () => work(await open({ ...binding, host: member })));

const statement = (sql: string) => async (access: Access) => {
  await onMember(access, (query) => query(sql));
};

const onPrimary = (sql: string) => (access: Access) =>
  statement(sql)({ ...access, member: loginOf(access.binding).host });

const tolerate =
  (...codes: string[]) =>
  (error: { code: string }): undefined => {
    if (!codes.includes(error.code)) throw error;
  };

export const driver: Driver = {
  connect: connector(async (binding) => {
    const query = await open(binding);
    return {
      async prepare() {
        await query('CREATE DATABASE IF NOT EXISTS explore COLLATE ascii_bin');
        await query('CREATE TABLE IF NOT EXISTS explore.entries (id varchar(255) PRIMARY KEY, value text)');
      },
      write: ({ key, value }) =>
        query('INSERT INTO explore.entries VALUES (?, ?)', [key, value]).then(
          () => ({ slot: key }),
          tolerate('ER_DUP_ENTRY'),
        ),
      read: async (key) =>
        (await query('SELECT value FROM explore.entries WHERE id = ?', [key]))[0]?.['value'],
      begin: () => query('BEGIN'),
      remove: (key) => query('DELETE FROM explore.entries WHERE id = ?', [key]),
      async readAll() {
        // A new primary may still be applying its backlog.
        await query("SET SESSION group_replication_consistency = 'BEFORE'");
        const rows = await query('SELECT id, value FROM explore.entries').catch(
          tolerate('ER_NO_SUCH_TABLE', 'ER_BAD_DB_ERROR'),
        );
        await query('SET SESSION group_replication_consistency = DEFAULT');
        return Object.fromEntries((rows ?? []).map(({ id, value }) => [id, value]));
      },
    };
  }),
  async settings(access) {
    const rows = await onMember(access, (query) => query('SHOW GLOBAL VARIABLES'));
    return settingsWithout(
      omitted,
      rows.map((row) => [row['Variable_name'], row['Value']]),
    );
  },
  allowWrites: onPrimary('SET GLOBAL read_only = OFF'),
  changeSchema: (access, random, count) =>
    onMember(access, async (query) => {
      for (const sql of ['CREATE DATABASE IF NOT EXISTS workload', 'USE workload']) await query(sql);
      for (let left = count; left > 0; left--) await query(drawStatement(random)).catch(ignore);
    }),
  async addLogins(access) {
    await onPrimary(`CREATE USER IF NOT EXISTS by_hand IDENTIFIED BY '${passwordByHand}'`)(access);
    return [loginByHand];
  },
  async session(binding) {
    const query = await open(binding);
    await query(`USE ${binding['database']}`);
    return (statement) => query(statement);
  },
  changeUserPassword: onPrimary(`ALTER USER reports IDENTIFIED BY '${passwordByHand}'`),
  // The binding's user is root, so it acts for an owner.
  plantCanaries: (binding) =>
    briefly(async () => {
      const query = await open(binding);
      const anOwner = [
        'DROP DATABASE IF EXISTS aviary',
        'CREATE DATABASE aviary',
        'CREATE USER IF NOT EXISTS keeper ACCOUNT LOCK',
        'GRANT ALL ON aviary.* TO keeper',
      ];
      for (const sql of [...anOwner, ...mysqlCanaries('aviary', 'keeper')]) await query(sql);
    }),
  byHand: {
    'change-setting': statement('SET PERSIST max_connections = 137'),
    'change-password': onPrimary(`ALTER USER CURRENT_USER() IDENTIFIED BY '${passwordByHand}'`),
    'kill-connections': (access) =>
      onMember(access, async (query) => {
        const others = await query(`SELECT id AS id FROM information_schema.processlist
          WHERE host LIKE '%:%' AND user <> 'system user' AND id <> CONNECTION_ID()`);
        for (const { id } of others) await query(`KILL ${id}`).catch(tolerate('ER_NO_SUCH_THREAD'));
      }),
    'step-down': (access) =>
      onMember(access, async (query) => {
        const [next] = await query(`SELECT member_id AS id FROM performance_schema.replication_group_members
          WHERE member_role = 'SECONDARY' AND member_state = 'ONLINE' ORDER BY member_host`);
        if (!next) throw new Error('no secondary is online');
        await query('SELECT group_replication_set_as_primary(?)', [next['id']]);
      }),
    'stop-replication': statement('STOP GROUP_REPLICATION'),
    /** As mysqldump does. The secondary stays ONLINE, and applies nothing. */
    async 'lock-replica'(access) {
      const [row] = await onMember(access, (query) => query('SELECT @@super_read_only AS isReplica'));
      if (!row?.['isReplica']) return;
      const query = await open({ ...access.binding, host: access.member }, true);
      query('LOCK TABLES explore.entries READ').catch(ignore);
    },
    'read-only': statement('SET GLOBAL super_read_only = ON'),
    compact: onPrimary('OPTIMIZE TABLE explore.entries'),
  },
};
