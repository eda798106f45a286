import { posix } from 'node:path';
import { addAbortSignal, Readable } from 'node:stream';
import { QuorateError } from '../errors/catalogue.ts';
import type { StoreDestination } from './destination.ts';
import { storeErrorOf } from './errors.ts';
import { patient } from './idle-timeout.ts';
import { sender, silenceMs } from './requests.ts';
import { resuming } from './resume.ts';
import { withStandardKeys } from './secret.ts';
import { type Backend, type Store, withList } from './store.ts';

/**
 * Sends no request, and loads only the SDK that is needed. `entries` are those of the destination's Secret;
 * without one, ambient credentials are used. `mounted` is the mount path of a PVC. For `outageMs`, see `sender`.
 */
export async function openStore(
  to: StoreDestination,
  entries: Record<string, string>,
  mounted: string,
  outageMs = 0,
): Promise<Store> {
  const { s3, azure, gcs, claim } = to;
  const secret = withStandardKeys(to, entries);
  const send = sender(outageMs);
  if (s3) return below(s3.prefix, await (await import('./s3.ts')).openS3(s3, secret, send), silenceMs);
  if (azure)
    return below(azure.prefix, (await import('./azure.ts')).openAzure(azure, secret, send), silenceMs);
  if (gcs) return below(gcs.prefix, (await import('./gcs.ts')).openGcs(gcs, secret, send), silenceMs);
  if (claim) return below(folderOf(claim.prefix), (await import('./folder.ts')).folderStore(mounted));
  throw new QuorateError('CONFIG_INVALID', 'the backup destination names no storage');
}

/** A file system lists `/a//b` as `a/b`. An object store keeps such a prefix as it is. */
function folderOf(prefix = ''): string {
  if (prefix.split('/').includes('..'))
    throw new QuorateError('CONFIG_INVALID', `the prefix "${prefix}" must not contain ".."`);
  return posix.normalize(`/${prefix}`).slice(1);
}

/** Adds the prefix, error codes and detection of truncated streams to any store. */
function below(prefix: string | undefined, store: Backend, idleMs?: number): Store {
  const start = prefix ? `${prefix.replace(/\/$/, '')}/` : '';
  const named = async <Answer>(
    signal: AbortSignal,
    work: () => Promise<Answer>,
    notFound: 'BACKUP_MISSING' | 'STORE_MISSING' = 'STORE_MISSING',
  ): Promise<Answer> => {
    signal.throwIfAborted();
    try {
      return await work();
    } catch (error) {
      signal.throwIfAborted();
      throw storeErrorOf(error, notFound);
    }
  };
  /** Also ends what takes no signal, such as a call on an NFS volume that hangs. */
  async function limited<Answer>(
    given: AbortSignal,
    work: (signal: AbortSignal) => Promise<Answer>,
  ): Promise<Answer> {
    const { signal, end } = patient(given);
    const { promise: aborted, reject } = Promise.withResolvers<never>();
    signal.addEventListener('abort', reject, { once: true });
    try {
      return await named(signal, () => Promise.race([work(signal), aborted]));
    } finally {
      signal.removeEventListener('abort', reject);
      end();
    }
  }
  return withList({
    isUnordered: store.isUnordered,
    async write(name, source, given) {
      const { signal, moved, end } = patient(given);
      let failure: { error: unknown } | undefined;
      const noted = (error: unknown) => {
        failure ??= { error };
        return error;
      };
      const body = passOn(source, signal, moved, noted);
      // The SDK may no longer listen. The error is thrown below.
      body.on('error', () => undefined);
      try {
        await named(signal, () => store.write(start + name, body, signal));
      } catch (error) {
        throw signal.aborted || failure === undefined ? error : failure.error;
      } finally {
        end();
        body.destroy();
      }
    },
    async read(name, given, offset = 0) {
      const closed = new AbortController();
      const { signal, moved, end } = patient(AbortSignal.any([given, closed.signal]));
      const from = (at: number) =>
        named(signal, () => store.read(start + name, signal, at), 'BACKUP_MISSING');
      try {
        const source = resuming(await from(offset), (readBytes) => from(offset + readBytes), signal, idleMs);
        const body = passOn(source, signal, moved, (error) => storeErrorOf(error, 'BACKUP_MISSING'));
        return body.once('close', () => {
          end();
          if (!body.readableEnded) closed.abort();
        });
      } catch (error) {
        end();
        throw error;
      }
    },
    async *scan(folder, given, options) {
      const closed = new AbortController();
      const pages = store
        .scan(start + folder, AbortSignal.any([given, closed.signal]), options)
        [Symbol.asyncIterator]();
      try {
        for (;;) {
          const page = await limited(given, () => pages.next());
          if (page.done) return;
          yield page.value.map((name) => name.slice(start.length));
        }
      } finally {
        closed.abort();
        // Not awaited, because it queues behind a page that hangs.
        pages.return?.().catch(() => undefined);
      }
    },
    delete: (name, given) => limited(given, (signal) => store.delete(start + name, signal)),
    deleteEmpty: (folder, given) =>
      limited(given, async (signal) => store.deleteEmpty?.(start + folder, signal)),
    mayExpire: (name, given) =>
      limited(given, async (signal) => store.mayExpire?.(start + name, signal) ?? false),
    abortUploads: (folder, isAbandoned, given) =>
      limited(given, async (signal) =>
        store.abortUploads?.(start + folder, (name) => isAbandoned(name.slice(start.length)), signal),
      ),
  });
}

/** Maps a stream's errors. A premature close is an error too. */
function passOn(
  source: Readable,
  signal: AbortSignal,
  moved: () => void,
  change: (error: unknown) => unknown,
): Readable {
  // An early error surfaces in the loop.
  source.on('error', () => undefined);
  async function* blocks() {
    try {
      for await (const block of source) {
        moved();
        yield block;
      }
    } catch (error) {
      // A consumer that closes the stream is not a failure of the source.
      throw passed.destroyed ? error : change(error);
    }
  }
  const passed: Readable = Readable.from(blocks(), { objectMode: false });
  passed.once('close', () => source.destroy());
  return addAbortSignal(signal, passed);
}
