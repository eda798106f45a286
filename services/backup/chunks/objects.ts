import { hash, subtle } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { constants, zstdCompress, zstdDecompress } from 'node:zlib';
import { isError, QuorateError } from '../../../libs/errors/catalogue.ts';
import type { Store } from '../../../libs/store/store.ts';
import { concurrency, semaphore } from '../concurrency.ts';
import type { Cipher } from '../read-object.ts';
import { maxChunkBytes } from './cut.ts';
import { free } from './memory.ts';

/**
 * Chunks as objects. An id is a hash of a chunk's content. `ID.zst` is a zstd file. `ID-BASE.zst` is a patch: a zstd
 * file whose dictionary is the chunk BASE. So a name always means the same content, and writing it again is harmless.
 */

/** A chunk's ids: that of a whole chunk, and then those of the patches that lead to it. */
export type Chain = string[];

/** A patch must be read with all before it. With daily backups, a chunk that keeps changing is stored whole every week. */
const maxPatches = 6;
const maxChainBytes = 1.5 * maxChunkBytes;

export const objectsOf = (chain: Chain): string[] =>
  chain.map((id, index) => (index === 0 ? `${id}.zst` : `${id}-${chain[index - 1]}.zst`));

export interface ChunkPlace {
  store: Store;
  cipher: Cipher | undefined;
  /** Where the objects are. */
  folder: string;
  signal: AbortSignal;
  /** A chunk of the previous backup is missing or damaged. */
  onDamage?(): void;
}

/** Sixteen subfolders keep each directory smaller. */
const pathOf = ({ folder }: ChunkPlace, object: string): string => `${folder}/${object[0]}/${object}`;

/** The threads of libuv do the work, so chunks use all cores. */
const [compress, decompress] = [promisify(zstdCompress), promisify(zstdDecompress)];

/** Incompressible data grows a little. One output buffer of this size saves a copy. */
const bufferBytes = maxChunkBytes + (1 << 17);

/** With the size in its header, zstd works directly on both buffers, which is much faster in both directions. */
const packing = ({ length }: Buffer, params: Record<number, number>) => ({
  chunkSize: bufferBytes,
  pledgedSrcSize: length,
  params,
});

const wholeParams = { [constants.ZSTD_c_compressionLevel]: 1 };

/** The window and the hash table must cover the base, or zstd finds no match in it. */
const patchParams = {
  [constants.ZSTD_c_compressionLevel]: 3,
  [constants.ZSTD_c_windowLog]: 23,
  [constants.ZSTD_c_hashLog]: 19,
};

/** With encryption the id depends on the key. It then reveals nothing, and no chunk is shared between keys. */
const idFrom = (digest: Buffer, cipher: Cipher | undefined): string =>
  (cipher?.sign(digest) ?? digest).toString('hex', 0, 20);

/** On a thread of libuv. Without the CPU's SHA instructions, hashing takes as long as compressing. */
const idOf = async (data: Buffer, cipher: Cipher | undefined): Promise<string> =>
  idFrom(Buffer.from(await subtle.digest('SHA-256', data as Buffer<ArrayBuffer>)), cipher);

/** Tells whether two backups have the same encryption key. */
export const keyIdOf = (cipher: Cipher | undefined): string => idFrom(hash('sha256', '', 'buffer'), cipher);

/** For what the store cannot repeat by itself, such as an I/O error of a volume. */
const pausesMs = [500, 1000, 2000, 4000, 8000];

async function retrying<Result>(signal: AbortSignal, work: () => Promise<Result>): Promise<Result> {
  for (const pauseMs of pausesMs) {
    try {
      return await work();
    } catch (error) {
      if (!isError(error, 'STORE_UNREACHABLE')) throw error;
      await sleep(pauseMs, undefined, { signal });
    }
  }
  return work();
}

async function concatenated(source: AsyncIterable<Buffer>): Promise<Buffer> {
  const blocks: Buffer[] = [];
  for await (const block of source) blocks.push(block);
  return Buffer.concat(blocks);
}

const streamOf = (data: Buffer): Readable => Readable.from([data], { objectMode: false });

/** Many chunks wait for the store, in compressed form. Only these few have zstd's buffers at a time. */
const cores = semaphore(Math.ceil(concurrency / 4));

async function computing<Result>(work: () => Promise<Result>): Promise<Result> {
  const release = await cores();
  return work().finally(release);
}

/** A zstd file. */
interface Packed {
  name: string;
  packed: Buffer;
}

async function download(place: ChunkPlace, object: string): Promise<Packed & { storedBytes: number }> {
  const { store, cipher, signal } = place;
  const name = pathOf(place, object);
  const stored = await retrying(signal, async () => concatenated(await store.read(name, signal)));
  const storedBytes = stored.length;
  if (!cipher) return { name, packed: stored, storedBytes };
  const packed = await computing(() => concatenated(streamOf(stored).pipe(cipher.decrypt())));
  free(stored);
  return { name, packed, storedBytes };
}

/** All objects at once, so that a chain of any length takes one round trip. */
async function downloadChain(place: ChunkPlace, chain: Chain): Promise<Packed[]> {
  const downloads = objectsOf(chain).map((object) => download(place, object));
  await Promise.allSettled(downloads);
  return Promise.all(downloads);
}

function unpack({ name, packed }: Packed, dictionary: Buffer | undefined): Promise<Buffer> {
  const options = {
    chunkSize: bufferBytes,
    maxOutputLength: maxChunkBytes,
    ...(dictionary && { dictionary }),
  };
  return decompress(packed, options).catch(() => {
    throw new QuorateError('BACKUP_DAMAGED', `${name} is not a valid zstd file`);
  });
}

/** Frees the links. */
async function unpackChain(links: Packed[]): Promise<Buffer> {
  let data: Buffer | undefined;
  for (const link of links) {
    const base = data;
    data = await unpack(link, base);
    free(base);
    free(link.packed);
  }
  return data ?? Buffer.alloc(0);
}

/** Throws BACKUP_MISSING or BACKUP_DAMAGED. A backup that found the chain broken may have stored a later link whole. */
export const readChunk = (place: ChunkPlace, chain: Chain): Promise<Buffer> =>
  readChain(place, chain).catch(async (error: unknown) => {
    unlessUnusable(error);
    const data = chain.length > 1 && (await readChunk(place, chain.slice(1)).catch(unlessUnusable));
    return data || Promise.reject(error);
  });

async function readChain(place: ChunkPlace, chain: Chain): Promise<Buffer> {
  const links = await downloadChain(place, chain);
  const data = await computing(() => unpackChain(links));
  if ((await computing(() => idOf(data, place.cipher))) === chain.at(-1)) return data;
  const name = pathOf(place, objectsOf(chain).at(-1) ?? '');
  throw new QuorateError('BACKUP_DAMAGED', `${name} failed its integrity check`);
}

/** A missing or damaged object is stored again. Without the right to list, S3 refuses to read a missing one. */
function unlessUnusable(error: unknown): undefined {
  const codes = ['BACKUP_MISSING', 'BACKUP_DAMAGED', 'BACKUP_KEY_WRONG', 'STORE_REFUSED'] as const;
  if (codes.some((code) => isError(error, code))) return undefined;
  throw error;
}

/**
 * The uploads of one backup that are under way, by the object's name. Equal chunks, such as those of an empty journal, share one.
 * Some S3 servers return a part of an object while it is overwritten, so a second upload would fail the verification of the first.
 */
export type Uploads = Map<string, Promise<number>>;

/**
 * Stores a chunk, as a patch to the `similar` one if that is much smaller. Whatever the result needs has been read
 * from the store and compared, also if an earlier backup or attempt wrote it. Frees `data`.
 */
export async function writeChunk(
  place: ChunkPlace,
  data: Buffer,
  similar: Chain | undefined,
  uploads: Uploads = new Map(),
): Promise<{ chain: Chain; storedBytes: number }> {
  const { store, cipher, signal } = place;
  const id = await computing(() => idOf(data, cipher));
  const known = similar ?? [id];
  const links = await downloadChain(place, known).catch(unlessUnusable);
  const { chain, packed, isBaseIntact } = await computing(() => pack(place, { id, data }, known, links));
  free(data);
  if (similar && !isBaseIntact) place.onDamage?.();
  if (!packed) return { chain, storedBytes: 0 };
  const object = objectsOf(chain).at(-1) ?? '';
  const name = pathOf(place, object);
  async function verifiedBytes(wanted: Buffer): Promise<number> {
    const read = await download(place, object);
    const isEqual = read.packed.equals(wanted);
    free(read.packed);
    if (!isEqual) throw new QuorateError('BACKUP_DAMAGED', `${name} differs from what was written`);
    return read.storedBytes;
  }
  if (similar && (await verifiedBytes(packed).catch(unlessUnusable))) return { chain, storedBytes: 0 };
  const equal = uploads.get(name);
  if (equal !== undefined) return equal.then(() => ({ chain, storedBytes: 0 }));
  const content = () => (cipher ? streamOf(packed).pipe(cipher.encrypt()) : streamOf(packed));
  const upload = retrying(signal, () => store.write(name, content(), signal)).then(() =>
    verifiedBytes(packed),
  );
  uploads.set(name, upload);
  return { chain, storedBytes: await upload.finally(() => uploads.delete(name)) };
}

/** The object to store, unless the `known` chain has the data. It has been decompressed again and compared. */
async function pack(
  { cipher }: ChunkPlace,
  { id, data }: { id: string; data: Buffer },
  known: Chain,
  links: Packed[] | undefined,
): Promise<{ chain: Chain; packed?: Buffer; isBaseIntact: boolean }> {
  const sizes = links?.map(({ packed }) => packed.length) ?? [];
  const base = links && (await unpackChain(links).catch(unlessUnusable));
  try {
    if (known.at(-1) === id && base?.equals(data)) return { chain: known, isBaseIntact: true };
    // A patch to a damaged base would break when that base is repaired.
    const isBaseIntact = base !== undefined && (await idOf(base, cipher)) === known.at(-1);
    const patch = isBaseIntact ? await patchOf(data, base, sizes) : undefined;
    const packed = patch ?? kept(await compress(data, packing(data, wholeParams)));
    const again = await unpack({ name: id, packed }, patch && base);
    if (!again.equals(data))
      throw new QuorateError('BACKUP_DAMAGED', `chunk ${id} was changed by its compression`);
    free(again);
    return { chain: patch ? [...known, id] : [id], packed, isBaseIntact };
  } finally {
    free(base);
  }
}

/** `sizes` are those of the base's objects. They are all in memory at once, which limits their sum. */
async function patchOf(data: Buffer, base: Buffer, sizes: number[]): Promise<Buffer | undefined> {
  if (sizes.length > maxPatches) return undefined;
  // zstd refuses a base that begins like one of its own dictionaries.
  const patch = await compress(data, { ...packing(data, patchParams), dictionary: base }).then(
    kept,
    () => undefined,
  );
  if (!patch || sizes.reduce((sum, size) => sum + size, patch.length) > maxChainBytes) return undefined;
  return patch.length / data.length < (sizes[0] ?? 0) / base.length / 2 ? patch : undefined;
}

/** A copy without the unused rest of the output buffer. A store may hold on to it. */
function kept(packed: Buffer): Buffer {
  const copy = Buffer.from(packed);
  free(packed);
  return copy;
}
