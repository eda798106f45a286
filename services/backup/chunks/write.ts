import { dirname } from 'node:path';
import { addAbortSignal } from 'node:stream';
import { messageOf, QuorateError } from '../../../libs/errors/catalogue.ts';
import type { ChunkedManifest } from '../../../libs/members/backup/manifest.ts';
import { isSnapshotFolder } from '../../../libs/members/backup/snapshots/names.ts';
import type { BackupFile } from '../../../libs/reconciler/backup.ts';
import { patient } from '../../../libs/store/idle-timeout.ts';
import { concurrency, inOrder, semaphore } from '../concurrency.ts';
import { attemptsIn, firstComplete, readManifest } from '../manifests.ts';
import { chunksOf, maxChunkBytes } from './cut.ts';
import { type IndexWriter, indexWriter } from './index-files.ts';
import { type Chain, type ChunkPlace, keyIdOf, type Uploads, writeChunk } from './objects.ts';
import { allLines, chunkFolder } from './read.ts';

/** Bounds the memory: 2 TiB of chunks. Later chunks are still shared if they are unchanged, but get no patches. */
const maxSimilar = 1 << 19;

/** The chunks of a backup by their keys. An id takes 20 bytes here. */
export type Similar = Map<string, string>;

/** Reads the index of the cluster's latest backup. Without one, this backup only gets larger. */
export async function similarChunks(place: ChunkPlace): Promise<Similar> {
  const { store, folder, signal } = place;
  const similar: Similar = new Map();
  try {
    const latest = await firstComplete(
      store,
      (await attemptsIn(store, dirname(folder), signal)).filter((each) => !isSnapshotFolder(each)).reverse(),
      signal,
    );
    const manifest = latest === undefined ? undefined : await readManifest(store, latest, signal);
    if (manifest?.format !== 2 || !manifest.isIncremental || manifest.keyId !== keyIdOf(place.cipher))
      return similar;
    for await (const { key, chain } of allLines({ ...place, folder: latest ?? '' }, manifest)) {
      similar.set(packed(key), packed(chain.join('')));
      if (similar.size === maxSimilar) break;
    }
  } catch (error) {
    signal.throwIfAborted();
    console.error(`the previous backup is not used: ${messageOf(error)}`);
  }
  return similar;
}

const packed = (hex: string): string => Buffer.from(hex, 'hex').toString('latin1');

const chainIn = (similar: Similar | undefined, key: string): Chain | undefined =>
  Buffer.from(similar?.get(packed(key)) ?? '', 'latin1')
    .toString('hex')
    .match(/.{40}/g) ?? undefined;

/** Fails if the member stops sending. */
async function* contentOf({ open }: BackupFile, given: AbortSignal): AsyncGenerator<Buffer> {
  const { signal, moved, end } = patient(given);
  try {
    for await (const block of addAbortSignal(signal, open())) {
      moved();
      yield block;
    }
  } catch (error) {
    signal.throwIfAborted();
    throw error;
  } finally {
    end();
  }
}

export type Written = Pick<ChunkedManifest, 'parts' | 'index' | 'keyId' | 'isIncremental' | 'storedBytes'>;

/** Stores and verifies a backup's files and its index. Without `similar`, it shares no chunk with another backup. */
export async function writeParts(
  place: ChunkPlace,
  files: BackupFile[],
  similar: Similar | undefined,
  progress: (doneBytes: number) => void,
): Promise<Written> {
  const isIncremental = similar !== undefined;
  const chunks = { ...place, folder: chunkFolder(place.folder, isIncremental) };
  const uploads: Uploads = new Map();
  const failed = new AbortController();
  const signal = AbortSignal.any([place.signal, failed.signal]);
  // Encryption needs more copies of each chunk.
  const memory = semaphore(Math.ceil(concurrency * (place.cipher ? 0.75 : 1)) * maxChunkBytes);
  const sources = files.map((file) => ({
    file,
    part: { name: file.name, sizeBytes: 0, chunks: 0, ...(file.isTar && { isTar: file.isTar }) },
  }));
  let [doneBytes, storedBytes] = [0, 0];
  async function* chunksIn(group: typeof sources) {
    for (const { file, part } of group) {
      signal.throwIfAborted();
      for await (const chunk of chunksOf(file, contentOf(file, signal))) {
        part.sizeBytes += chunk.data.length;
        part.chunks += 1;
        doneBytes += chunk.data.length;
        progress(doneBytes);
        yield { ...chunk, part: part.name, release: await memory(Math.max(chunk.data.length, leastWeight)) };
      }
      if (part.sizeBytes === 0 && !file.mayBeEmpty)
        throw new QuorateError('BACKUP_DAMAGED', `the member sent nothing for ${part.name}`);
    }
  }
  /** The first failure stops all members, and is the one to report. */
  function fail(error: unknown): never {
    failed.abort(error);
    throw failed.signal.reason;
  }
  async function write(group: typeof sources, into: IndexWriter): Promise<IndexWriter> {
    // Memory is the limit. This window is wider, so that one slow request holds up no others.
    const lines = inOrder(chunksIn(group), 64 * concurrency, async ({ key, data, part, release }) => {
      const stored = await writeChunk(chunks, data, chainIn(similar, key), uploads)
        .catch(fail)
        .finally(release);
      storedBytes += stored.storedBytes;
      return { key, part, chain: stored.chain };
    });
    for await (const line of lines) await into.add(line);
    return into;
  }
  const index = indexWriter(place);
  for (const stage of runsOf(sources, ({ file }) => file.group === undefined)) {
    // The index is in the order of the files, so the lines of later groups are set aside until their turn.
    const groups = runsOf(stage, ({ file }) => file.group).entries();
    const written = inOrder(groups, Math.ceil(concurrency / 4), ([number, group]) =>
      write(
        group,
        number === 0 ? index : indexWriter({ ...place, folder: `${place.folder}/group-${number}` }),
      ).catch(fail),
    );
    for await (const own of written) if (own !== index) await append(own, index).catch(fail);
  }
  const parts = sources.map(({ part }) => part);
  return { parts, index: await index.end(), keyId: keyIdOf(place.cipher), isIncremental, storedBytes };
}

/** More small chunks than large ones are in flight, but each needs its connections and its base too. */
const leastWeight = Math.floor(maxChunkBytes / 3);

async function append(from: IndexWriter, to: IndexWriter): Promise<void> {
  for await (const line of from.takeBack()) await to.add(line);
}

/** Splits a list wherever the key changes. */
function runsOf<Item>(items: Item[], keyOf: (item: Item) => unknown): Item[][] {
  const runs: [Item, ...Item[]][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run && keyOf(run[0]) === keyOf(item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}
