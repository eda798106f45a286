import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import { createPool, type RowDataPacket } from 'mysql2/promise';

/** A driver with its default settings. It is never restarted, and never discards a connection. */
export interface Application {
  /** Writes on each connection. */
  write(): Promise<unknown>;
  /** Whether the clients that only wait are connected to the primary. */
  hasWaiters?(): Promise<boolean>;
  /** Fails if an acknowledged write is missing. */
  verify(): Promise<void>;
  /** As a promoted standby does to its source. Resolves when the server has ended that session. */
  fence?(): Promise<unknown>;
  close(): unknown;
}

const ignore = (): void => undefined;

export async function redisApplication(port: number): Promise<Application> {
  const open = (): Redis => new Redis(port, '127.0.0.1').on('error', ignore);
  const [writer, subscriber, popper] = [open(), open(), open()];
  await subscriber.subscribe('news');
  let isOpen = true;
  const pop = (): void => void popper.blpop('jobs', 0).catch(() => isOpen && setTimeout(pop, 100));
  pop();
  let acknowledged = 0;
  return {
    write: () => writer.incr('count').then(() => acknowledged++),
    hasWaiters: async () =>
      (await writer.publish('news', '')) === 1 && /^blocked_clients:1/m.test(await writer.info('clients')),
    verify: async () => assert.ok(acknowledged <= Number(await writer.get('count'))),
    close() {
      isOpen = false;
      for (const each of [writer, subscriber, popper]) each.disconnect();
    },
  };
}

export async function mysqlApplication(port: number, password: string): Promise<Application> {
  const pool = createPool({ host: '127.0.0.1', port, user: 'root', password });
  const one = async (sql: string): Promise<unknown> =>
    Object.values((await pool.query<RowDataPacket[]>(sql))[0][0] ?? {})[0];
  await pool.query('CREATE DATABASE shop');
  await pool.query('CREATE TABLE shop.orders (id SERIAL PRIMARY KEY)');
  let acknowledged = 0;
  /** `pool.query` would discard a read-only connection, which transactions and most other pools do not. */
  async function insert(): Promise<void> {
    const connection = await pool.getConnection();
    await connection.query('INSERT INTO shop.orders VALUES ()').finally(() => connection.release());
    acknowledged++;
  }
  return {
    async write() {
      const inserts = [insert(), insert(), insert()];
      await Promise.allSettled(inserts);
      await Promise.all(inserts);
    },
    verify: async () => assert.ok(acknowledged <= Number(await one('SELECT COUNT(*) FROM shop.orders'))),
    async fence() {
      const connection = await pool.getConnection();
      await connection.query(
        "SELECT group_replication_disable_member_action('mysql_disable_super_read_only_if_primary', 'AFTER_PRIMARY_ELECTION')",
      );
      await connection.query('SET GLOBAL super_read_only = ON');
      await assert.rejects(connection.query('DO SLEEP(120)'));
    },
    close: () => pool.end().catch(ignore),
  };
}
