import type { Readable } from 'node:stream';

/**
 * Keeps objects by name. Everything rejects with an error of the catalogue (STORE_…, BACKUP_MISSING), or with the signal's
 * reason once that is aborted.
 */
export interface Store {
  /**
   * Whole or not at all: where the source or the connection breaks, no object of that name appears. Rejects with the error
   * of the source as it is.
   */
  write(name: string, source: Readable, signal: AbortSignal): Promise<void>;
  /**
   * From byte `offset` on. Rejects with BACKUP_MISSING where there is none. Where the connection breaks for good, the stream fails;
   * it never just ends.
   */
  read(name: string, signal: AbortSignal, offset?: number): Promise<Readable>;
  /** All below the folder, in any depth; all there are for ''. With `*` at its end, all whose names begin like that. */
  list(folder: string, signal: AbortSignal): Promise<{ name: string; sizeBytes: number }[]>;
  /** Does nothing if it is gone. */
  delete(name: string, signal: AbortSignal): Promise<void>;
  /** Aborts the uploads below the folder that are `isAbandoned`. Only S3 keeps their parts for ever, and bills them. */
  abortUploads?(folder: string, isAbandoned: (name: string) => boolean, signal: AbortSignal): Promise<void>;
}

/** The headers of a request for an object from this byte on. */
export const rangeFrom = (offset: number): string | undefined =>
  offset > 0 ? `bytes=${offset}-` : undefined;

/** A server that ignores `Range` would send the beginning again. */
export function checkRange(offset: number, contentRange: string | null | undefined): void {
  if (offset > 0 && !contentRange?.startsWith(`bytes ${offset}-`))
    throw new Error('the connection was cut, and the store cannot resume a download');
}

/** How the names of all objects below a folder begin. */
export const beginningOf = (folder: string): string =>
  folder.endsWith('*') ? folder.slice(0, -1) : folder && `${folder.replace(/\/$/, '')}/`;
