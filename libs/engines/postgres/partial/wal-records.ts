import { zstdDecompressSync } from 'node:zlib';
import type { LogBlock } from '../../../sdk/internal/plan.ts';

/** Reads the records of PostgreSQL 15 and later from archived WAL. The layouts are those of xlog_internal.h and xlogrecord.h. Pure. */

export const pageBytes = 8192;

const [recordHeaderBytes, longHeader, continues] = [24, 0x02, 0x01];

const aligned = (bytes: number): number => Math.ceil(bytes / 8) * 8;

export interface WalRecord {
  xid: number;
  manager: number;
  info: number;
  /** The WAL format, which changes with each major version. */
  magic: number;
  bytes: Buffer;
}

/** A page is read once it is whole, or its file has no more. So a record may come twice where a timeline begins. */
async function* pagesIn(blocks: AsyncIterable<LogBlock>): AsyncGenerator<Buffer[]> {
  let [rest, current]: [Buffer, string] = [Buffer.alloc(0), ''];
  for await (const { file, offset, data } of blocks) {
    if (file.endsWith('.history')) continue;
    const pages = file === current || rest.length === 0 ? [] : [rest];
    const begun =
      file === current
        ? Buffer.concat([rest, data])
        : data.subarray((pageBytes - (offset % pageBytes)) % pageBytes);
    const whole = begun.length - (begun.length % pageBytes);
    for (let at = 0; at < whole; at += pageBytes) pages.push(begun.subarray(at, at + pageBytes));
    [rest, current] = [begun.subarray(whole), file];
    yield pages;
  }
  yield [rest];
}

/** Calls `use` with each record. A generator would cost more than the parsing. */
export async function readRecords(
  blocks: AsyncIterable<LogBlock>,
  use: (record: WalRecord) => void,
): Promise<void> {
  let open: { parts: Buffer[]; missing: number } | undefined;
  const emit = (bytes: Buffer, magic: number): void =>
    use({
      bytes,
      magic,
      xid: bytes.readUInt32LE(4),
      info: bytes.readUInt8(16),
      manager: bytes.readUInt8(17),
    });
  for await (const pages of pagesIn(blocks))
    for (const page of pages) {
      // The rest of a segment is zeros after a switch.
      const magic = page.length >= recordHeaderBytes ? page.readUInt16LE(0) : 0;
      if (magic === 0) continue;
      const flags = page.readUInt16LE(2);
      const left = flags & continues ? page.readUInt32LE(16) : 0;
      let at = flags & longHeader ? 40 : 24;
      if (open?.missing !== left) open = undefined;
      if (open) {
        const part = page.subarray(at, at + left);
        open.parts.push(part);
        open.missing -= part.length;
        if (open.missing === 0) emit(Buffer.concat(open.parts), magic);
      }
      for (at += aligned(left); at + 4 <= page.length;) {
        const length = page.readUInt32LE(at);
        if (length < recordHeaderBytes) break;
        const bytes = page.subarray(at, at + length);
        open = bytes.length < length ? { parts: [bytes], missing: length - bytes.length } : undefined;
        if (!open) emit(bytes, magic);
        at += aligned(length);
      }
    }
}

export interface BlockReference {
  /** 0 for a shared catalog. */
  database: number;
  file: number;
  isMainFork: boolean;
  number: number;
  /** The page as it is after the record. */
  image?: () => Buffer;
  data: Buffer;
}

const [hasImage, hasData, sameRelation] = [0x10, 0x20, 0x80];
const [hasHole, withPglz, withLz4, withZstd] = [0x01, 0x04, 0x08, 0x10];

export function contentOf({ bytes }: WalRecord): { blocks: BlockReference[]; main: Buffer } {
  const headers: (Omit<BlockReference, 'data'> & {
    dataBytes: number;
    imageBytes: number;
    imageAt: number;
  })[] = [];
  let [at, total, mainBytes, database, file] = [recordHeaderBytes, 0, 0, 0, 0];
  while (bytes.length - at > total) {
    const id = bytes.readUInt8(at++);
    if (id >= 254) {
      mainBytes = id === 255 ? bytes.readUInt8(at) : bytes.readUInt32LE(at);
      at += id === 255 ? 1 : 4;
      break;
    }
    // The replication origin, and the top-level transaction.
    if (id >= 252) {
      at += id === 253 ? 2 : 4;
      continue;
    }
    const flags = bytes.readUInt8(at);
    const dataBytes = flags & hasData ? bytes.readUInt16LE(at + 1) : 0;
    const imageAt = at + 3;
    const imageBytes = flags & hasImage ? bytes.readUInt16LE(imageAt) : 0;
    at = imageAt;
    if (flags & hasImage) at += isCompressedWithHole(bytes.readUInt8(at + 4)) ? 7 : 5;
    if (!(flags & sameRelation))
      [database, file, at] = [bytes.readUInt32LE(at + 4), bytes.readUInt32LE(at + 8), at + 12];
    headers.push({
      database,
      file,
      isMainFork: (flags & 0x0f) === 0,
      number: bytes.readUInt32LE(at),
      dataBytes,
      imageBytes,
      imageAt,
    });
    [at, total] = [at + 4, total + dataBytes + imageBytes];
  }
  const blocks = headers.map(({ dataBytes, imageBytes, imageAt, ...block }): BlockReference => {
    const from = at;
    at += imageBytes + dataBytes;
    const image = (): Buffer => pageOf(bytes.subarray(from, from + imageBytes), bytes.subarray(imageAt));
    return { ...block, data: bytes.subarray(from + imageBytes, at), ...(imageBytes > 0 && { image }) };
  });
  return { blocks, main: bytes.subarray(at, at + mainBytes) };
}

const isCompressedWithHole = (info: number): boolean =>
  (info & hasHole) !== 0 && (info & (withPglz | withLz4 | withZstd)) !== 0;

/** An image leaves out the page's free space. `wal_compression` chooses the method. */
function pageOf(stored: Buffer, header: Buffer): Buffer {
  const [holeAt, info] = [header.readUInt16LE(2), header.readUInt8(4)];
  const unpack =
    info & withPglz ? pglz : info & withLz4 ? lz4 : info & withZstd ? zstdDecompressSync : undefined;
  const image = unpack?.(stored) ?? stored;
  return Buffer.concat([
    image.subarray(0, holeAt),
    Buffer.alloc(pageBytes - image.length),
    image.subarray(holeAt),
  ]);
}

/** Appends bytes from earlier in the output. The two ranges may overlap. */
function repeat(output: number[], distance: number, length: number): void {
  for (let count = 0; count < length; count++) output.push(output[output.length - distance] ?? 0);
}

/** Each bit of a control byte says whether the next item is a literal or a match. */
function pglz(input: Buffer): Buffer {
  const output: number[] = [];
  for (let at = 0; at < input.length;) {
    const control = input.readUInt8(at++);
    for (let bit = 0; bit < 8 && at < input.length; bit++) {
      const first = input.readUInt8(at++);
      if (control & (1 << bit)) {
        const distance = ((first & 0xf0) << 4) | input.readUInt8(at++);
        repeat(output, distance, (first & 0x0f) + 3 + ((first & 0x0f) === 0x0f ? input.readUInt8(at++) : 0));
      } else output.push(first);
    }
  }
  return Buffer.from(output);
}

/** The block format: each token has the lengths of some literals and of a match. */
function lz4(input: Buffer): Buffer {
  const output: number[] = [];
  let at = 0;
  function lengthOf(nibble: number): number {
    let length = nibble;
    for (let more = nibble === 15 ? 255 : 0; more === 255; length += more) more = input.readUInt8(at++);
    return length;
  }
  while (at < input.length) {
    const token = input.readUInt8(at++);
    const literals = lengthOf(token >> 4);
    output.push(...input.subarray(at, at + literals));
    at += literals + 2;
    if (at <= input.length) repeat(output, input.readUInt16LE(at - 2), lengthOf(token & 15) + 4);
  }
  return Buffer.from(output);
}
