import { createRequire } from 'node:module';
import type { Connection, ConnectionOptions } from 'mysql2/promise';

const require = createRequire(import.meta.url);

/** Loaded on first use, to save memory on installations without MySQL. */
export const driver = (): typeof import('mysql2/promise') => require('mysql2/promise');

export const createConnection = (options: ConnectionOptions): Promise<Connection> =>
  driver().createConnection(options);
