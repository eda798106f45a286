import { hash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { type ByteReader, byteReader } from '../../../libs/members/backup/byte-reader.ts';
import { blockBytes, entryOf, padded } from '../../../libs/members/backup/tar.ts';
import { free } from './memory.ts';

/** Cuts a backup file into chunks, at places where the next backup is likely to be cut too. */

export const maxChunkBytes = 4 << 20;

export interface Chunk {
  /** Names the chunk's place in the data. The previous backup's chunk with the same key is probably similar. */
  key: string;
  data: Buffer;
}

const keyOf = (...words: (string | number)[]): string => hash('sha256', words.join('\0')).slice(0, 12);

export async function* chunksOf(
  { name, isTar }: { name: string; isTar?: true | undefined },
  source: AsyncIterable<Buffer>,
): AsyncGenerator<Chunk> {
  const reader = byteReader(source);
  try {
    yield* isTar ? byFile(name, reader) : byContent(name, reader, Buffer.alloc(0));
  } finally {
    await reader.close();
  }
}

/** A file of this size gets chunks of its own. */
const largeBytes = 1 << 20;

/** Databases change their files in place, so each large file is cut at fixed offsets. */
async function* byFile(part: string, reader: ByteReader): AsyncGenerator<Chunk> {
  let small = { key: '', blocks: [] as Buffer[], bytes: 0 };
  function* flush(): Generator<Chunk> {
    if (small.bytes > 0) yield { key: small.key, data: Buffer.concat(small.blocks) };
    small = { key: '', blocks: [], bytes: 0 };
  }
  for (;;) {
    const header = await reader.read(blockBytes);
    const entry = entryOf(header);
    if (!entry) {
      yield* flush();
      return yield* byContent(part, reader, header);
    }
    const bytes = padded(entry.sizeBytes);
    // Cutting by name keeps a new file from moving all later cuts.
    const isCut = small.bytes > maxChunkBytes / 2 || crc32(entry.name) % 128 === 0;
    if (bytes >= largeBytes || isCut) yield* flush();
    if (bytes < largeBytes) {
      const data = await reader.read(bytes, header);
      small.key ||= keyOf(part, entry.name);
      small.blocks.push(data);
      small.bytes += data.length;
      continue;
    }
    for (let done = 0; done < bytes;) {
      const before = done === 0 ? header : undefined;
      const length = Math.min(maxChunkBytes - (before?.length ?? 0), bytes - done);
      const data = await reader.read(length, before);
      if (data.length === 0) return;
      yield { key: keyOf(part, entry.name, done), data };
      done += length;
    }
  }
}

/** Fixed for ever: other values would move every cut, and the next backup would be a full one. */
const gear = Int32Array.from({ length: 256 }, (_, byte) => hash('sha256', `${byte}`, 'buffer').readInt32BE());

const minChunkBytes = 1 << 19;

/** A gear hash of the last 32 bytes decides, so a cut comes about every 1.5 MiB. */
function cutIn(data: Buffer): number {
  let rolled = 0;
  for (let at = minChunkBytes; at < data.length; at++) {
    rolled = ((rolled << 1) + (gear[data[at] as number] as number)) | 0;
    if (rolled >>> 12 === 0) return at + 1;
  }
  return data.length;
}

/** In a dump, an inserted row moves all later ones. So the content decides where it is cut, and is the key. */
async function* byContent(part: string, reader: ByteReader, first: Buffer): AsyncGenerator<Chunk> {
  // A chunk that does not begin at such a cut has only its distance from the last one.
  let key: string | undefined = keyOf(part);
  for (let rest = first; ;) {
    const window = await reader.read(maxChunkBytes - rest.length, rest);
    free(rest);
    if (window.length === 0) return;
    const cut = cutIn(window);
    // Copies, so that a chunk holds no more memory than its size while it waits.
    const data = Buffer.from(window.subarray(0, cut));
    rest = Buffer.from(window.subarray(cut));
    free(window);
    key ??= keyOf(part, data.toString('latin1', 0, 64));
    yield { key, data };
    key = rest.length === 0 ? keyOf(key) : undefined;
  }
}
