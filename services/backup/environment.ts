import type { z } from 'zod';
import { ownLoginIn } from '../../libs/members/auth/password.ts';
import { type BackupJob, type BackupSource, folders, jobVariable } from '../../libs/members/backup/job.ts';
import type { BackupAccess } from '../../libs/reconciler/backup.ts';
import { openStore } from '../../libs/store/open.ts';
import type { Store } from '../../libs/store/store.ts';
import type { Reading } from './read.ts';
import { entriesIn, mountedTls } from './secrets.ts';

/** What the pod provides: the job in a variable, and credentials in mounted Secrets. */

export function accessFor(
  { tls }: Pick<BackupJob, 'tls'>,
  signal: AbortSignal,
  mounted: { password: string; tls: string } = folders,
): BackupAccess {
  const passwords = entriesIn(mounted.password);
  return {
    ...ownLoginIn(passwords),
    clientPassword: passwords['password'],
    tls: tls && mountedTls(mounted.tls, tls),
    signal,
  };
}

export function sourceAccess(
  { port, tls }: NonNullable<BackupJob['foreign']>,
  signal: AbortSignal,
): BackupAccess {
  const entries = entriesIn(folders.source);
  const files = { authority: 'ca.crt', certificate: 'tls.crt', key: 'tls.key' };
  const foreign = { port, username: entries['username'] };
  return {
    password: entries['password'],
    tls: tls ? mountedTls(folders.source, files) : undefined,
    foreign,
    signal,
  };
}

export const placeOf = async (
  job: Pick<BackupSource, 'to' | 'isEncrypted'> & { folder?: string | undefined },
  { followsRotation = false, outageMs = 0 } = {},
): Promise<Pick<Reading, 'store' | 'cipher'>> => ({
  store: await storeOf(job, outageMs),
  // Loading age takes 0.15 s of CPU.
  cipher: job.isEncrypted
    ? (await import('./cipher.ts')).cipherOf(
        followsRotation ? () => entriesIn(folders.encryption) : entriesIn(folders.encryption),
      )
    : undefined,
});

/** Until 0.2.0 Kubernetes made `$` of `$$` in a job, so older backups are under that name. */
export async function storeOf(
  { to, folder }: Pick<BackupSource, 'to'> & { folder?: string | undefined },
  outageMs = 0,
): Promise<Store> {
  const open = (place: BackupSource['to']) =>
    openStore(place, entriesIn(folders.credentials), folders.backups, outageMs);
  const [store, text] = [await open(to), JSON.stringify(to)];
  if (folder === undefined || !text.includes('$$')) return store;
  for await (const names of store.scan(`${folder}*`, new AbortController().signal))
    if (names.length > 0) return store;
  return open(JSON.parse(text.replaceAll('$$', () => '$')));
}

export function jobAs<Job>(schema: z.ZodType<Job>): Job {
  return schema.parse(JSON.parse(process.env[jobVariable] ?? 'null'));
}
