import { createPool, type RowDataPacket } from 'mysql2/promise';
import type { OpenClient } from './client.ts';

export const open: OpenClient = ({ username: user = 'root', ...login }) => {
  const pool = createPool({ user, ...login });
  return {
    // The id collides if its counter was not carried over.
    write: (key) => pool.query('INSERT INTO writes (`key`) VALUES (?)', [key]),
    keys: async () =>
      (await pool.query<RowDataPacket[]>('SELECT `key` FROM writes'))[0].map(({ key }) => key),
  };
};
