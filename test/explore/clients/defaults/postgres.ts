import { once } from 'node:events';
import pg from 'pg';
import { loadPrefix } from '../driver.ts';
import { loginOf } from '../drivers/support/login.ts';
import { ignore } from '../drivers/support/scope.ts';
import type { StartClient } from './client.ts';

const upsert = `INSERT INTO explore VALUES ($1, 'x') ON CONFLICT (key) DO UPDATE SET value = 'x'
  RETURNING pg_notify('explore', '')`;

export const start: StartClient = (binding, options) => {
  const { host, port, auth, tls } = loginOf(binding);
  const login = { user: auth?.username, password: auth?.password, database: binding['database'] };
  const config = { host, port, ...login, ssl: tls ?? false, ...options };
  const pool = new pg.Pool(config).on('error', ignore);
  async function wait(onHeard: () => void): Promise<void> {
    const client = new pg.Client(config).on('error', ignore).on('notification', onHeard);
    const listens = client.connect().then(() => client.query('LISTEN explore'));
    await Promise.all([listens, once(client, 'end')]).finally(() => void client.end());
  }
  return {
    write: (lane) => pool.query(upsert, [`${loadPrefix}${lane}`]),
    // Transaction pooling has no LISTEN.
    ...(!host.includes('-pooler.') && { wait }),
  };
};
