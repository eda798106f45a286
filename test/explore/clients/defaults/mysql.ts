import { createPool, type RowDataPacket } from 'mysql2/promise';
import { loadPrefix } from '../driver.ts';
import { loginOf } from '../drivers/support/login.ts';
import type { StartClient } from './client.ts';

export const start: StartClient = (binding, options) => {
  const { host, port, auth, tls } = loginOf(binding);
  const pool = createPool({
    ...{ host, port, ...options },
    ...(auth && { user: auth.username, password: auth.password }),
    ...(tls ? { ssl: tls } : { allowPublicKeyRetrieval: true }),
  });
  /** As an ORM does. `pool.query` would drop a connection that has turned read-only, which HikariCP and most others do not. */
  async function query(sql: string): Promise<RowDataPacket[]> {
    const connection = await pool.getConnection();
    try {
      return (await connection.query<RowDataPacket[]>({ sql, ...(options && { timeout: 10_000 }) }))[0];
    } catch (error) {
      if (Object(error).code === 'PROTOCOL_SEQUENCE_TIMEOUT') connection.destroy();
      throw error;
    } finally {
      connection.release();
    }
  }
  return {
    write: (lane) => query(`REPLACE INTO explore.entries VALUES ('${loadPrefix}${lane}', '${Date.now()}')`),
    // MySQL has no notifications. This waits in the server, as for a lock.
    async wait(onHeard) {
      for (;;) if (!(await query('SELECT SLEEP(0.3), @@read_only AS isReplica'))[0]?.['isReplica']) onHeard();
    },
  };
};
