import { dirname } from 'node:path';
import type { ChunkedManifest } from '../../../libs/members/backup/manifest.ts';
import { inOrder } from '../concurrency.ts';
import { type IndexLine, indexReader } from './index-files.ts';
import { type ChunkPlace, readChunk } from './objects.ts';

/** How many chunks are compressed and transferred at a time. Each takes up to 30 MiB of memory. */
export const chunksAtOnce = 6;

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

/** The backup's files. Each block that they yield is verified. */
export function chunkedParts(
  place: ChunkPlace,
  manifest: ChunkedManifest,
): (ChunkedManifest['parts'][number] & { read(): AsyncGenerator<Buffer> })[] {
  const lines = indexReader(place, manifest.index);
  const chunks = { ...place, folder: chunkFolder(place.folder, manifest.isIncremental) };
  let next = 0;
  return manifest.parts.map((part) => {
    const from = next;
    next += part.chunks;
    return {
      ...part,
      read: () => inOrder(lines(from, part.chunks), chunksAtOnce, ({ chain }) => readChunk(chunks, chain)),
    };
  });
}
