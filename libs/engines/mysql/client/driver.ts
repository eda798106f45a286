import { createRequire } from 'node:module';
import type { Duplex } from 'node:stream';
import type { Connection, ConnectionOptions } from 'mysql2/promise';
import { closeAfterEnd } from '../../../sdk/engine.ts';

const require = createRequire(import.meta.url);

/** Loaded on first use, to save memory on installations without MySQL. */
export const driver = (): typeof import('mysql2/promise') => require('mysql2/promise');

export async function createConnection(options: ConnectionOptions): Promise<Connection> {
  const session = await driver().createConnection(options);
  // The driver's `destroy()` only ends the stream.
  closeAfterEnd((session as unknown as { connection: { stream: Duplex } }).connection.stream);
  return session;
}
