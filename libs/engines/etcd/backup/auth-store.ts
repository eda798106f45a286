import { open } from 'node:fs/promises';
import { ownUser } from '../client/login.ts';
import { readBolt } from './bolt.ts';

/**
 * A snapshot has the passwords of the cluster that it was taken from, and etcd has no tool to reset them. So the flag
 * `authEnabled` is cleared in the restored file, and Quorate sets the new cluster's passwords before it admits clients.
 * Only the file's meta pages have checksums.
 */

/** Does nothing unless the database has Quorate's user: authentication that the owner manages stays on. */
export async function disableAuthenticationIn(path: string): Promise<void> {
  const file = await open(path, 'r+');
  try {
    const { entryOf } = await readBolt(file);
    const flag = (await entryOf('authUsers', ownUser)) && (await entryOf('auth', 'authEnabled'));
    if (!flag) return;
    await file.write(Buffer.from([0]), 0, 1, flag.at);
    await file.sync();
  } finally {
    await file.close();
  }
}
