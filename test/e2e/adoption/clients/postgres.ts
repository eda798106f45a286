import pg from 'pg';
import type { OpenClient } from './client.ts';

export const open: OpenClient = ({ username: user, ...login }) => {
  const pool = new pg.Pool({ user, ...login }).on('error', () => undefined);
  return {
    // The serial column fails if its sequence was not carried over.
    write: (key) => pool.query('INSERT INTO writes (key) VALUES ($1)', [key]),
    keys: async () => (await pool.query('SELECT key FROM writes')).rows.map(({ key }) => key),
  };
};
