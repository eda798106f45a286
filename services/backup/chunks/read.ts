import { hash } from 'node:crypto';
import { dirname } from 'node:path';
import type { ChunkedManifest } from '../../../libs/members/backup/manifest.ts';
import { concurrency, inOrder } from '../concurrency.ts';
import type { Part } from '../read.ts';
import { drain } from '../read-object.ts';
import { type IndexLine, indexReader } from './index-files.ts';
import { free } from './memory.ts';
import { type ChunkPlace, keyIdOf, readChunk } from './objects.ts';

/**
 * The chunks that a cluster's backups share. It is beside the cluster's directory, so that listing the backups stays
 * cheap, and the retention of an earlier release never sees it.
 */
export const sharedFolder = (home: string): string => `${home}.chunks`;

/** `folder` is the backup's own directory, in all of these. */
export const chunkFolder = (folder: string, isIncremental: boolean): string =>
  isIncremental ? sharedFolder(dirname(folder)) : folder;

export function allLines(
  place: Omit<ChunkPlace, 'cipher'>,
  { index, parts }: ChunkedManifest,
): AsyncGenerator<IndexLine> {
  return indexReader(place, index)(
    0,
    parts.reduce((sum, { chunks }) => sum + chunks, 0),
  );
}

/** Their ids depend on the key that the backup was made with. */
const chunksOf = (place: ChunkPlace, { isIncremental, keyId }: ChunkedManifest): ChunkPlace => ({
  ...place,
  folder: chunkFolder(place.folder, isIncremental),
  cipher: place.cipher?.each().find((one) => keyIdOf(one) === keyId) ?? place.cipher,
});

/** Bounds the memory. Beyond it, a shared chunk is read once for each backup. */
const maxRemembered = 1 << 19;

/** Reads the backup's chunks, except those in `intact`, and adds them to that. */
export async function verifyChunks(
  place: ChunkPlace,
  manifest: ChunkedManifest,
  intact: Set<string>,
): Promise<void> {
  const chunks = chunksOf(place, manifest);
  await drain(
    inOrder(allLines(place, manifest), concurrency, async ({ chain }) => {
      const name = hash('sha1', `${chunks.folder} ${chain}`, 'base64');
      if (intact.has(name)) return;
      free(await readChunk(chunks, chain));
      if (intact.size < maxRemembered) intact.add(name);
    }),
  );
}

/** The backup's files. Each block that they yield is verified. */
export function chunkedParts(place: ChunkPlace, manifest: ChunkedManifest): Part[] {
  const lines = indexReader(place, manifest.index);
  const chunks = chunksOf(place, manifest);
  let next = 0;
  return manifest.parts.map((part) => {
    const from = next;
    next += part.chunks;
    async function* loads() {
      for await (const { chain } of lines(from, part.chunks)) yield () => readChunk(chunks, chain);
    }
    return { ...part, loads, read: () => inOrder(loads(), concurrency, (load) => load()) };
  });
}
