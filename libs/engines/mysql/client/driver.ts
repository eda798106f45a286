import { createRequire } from 'node:module';
import type { Connection, ConnectionOptions } from 'mysql2/promise';

const require = createRequire(import.meta.url);

/** The driver, loaded when it is first used: who has no MySQL is spared its memory. */
export const driver = (): typeof import('mysql2/promise') => require('mysql2/promise');

export const createConnection = (options: ConnectionOptions): Promise<Connection> =>
  driver().createConnection(options);
