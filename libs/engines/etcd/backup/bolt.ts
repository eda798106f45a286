import type { FileHandle } from 'node:fs/promises';

/** etcd's database file is a bbolt B+tree in little-endian order (go.etcd.io/bbolt, page.go). */

/** A key's value, and its offset in the file. */
interface Value {
  bytes: Buffer;
  at: number;
}

const [headerBytes, elementBytes] = [16, 16];
const isBranch = (page: Buffer): boolean => (page.readUInt16LE(8) & 1) === 1;

async function readAt(file: FileHandle, at: number, length: number): Promise<Value> {
  const { buffer } = await file.read(Buffer.alloc(length), 0, length, at);
  return { bytes: buffer, at };
}

/** The file as of its last commit. */
interface Bolt {
  transaction: bigint;
  /** Without the space that is allocated in advance. */
  sizeBytes: number;
  entryOf(bucket: string, key: string): Promise<Value | undefined>;
}

export async function readBolt(file: FileHandle): Promise<Bolt> {
  const pageBytes = (await readAt(file, headerBytes + 8, 4)).bytes.readUInt32LE();
  async function pageOf(id: bigint): Promise<Value> {
    const at = Number(id) * pageBytes;
    const overflow = (await readAt(file, at + 12, 4)).bytes.readUInt32LE();
    return readAt(file, at, (1 + overflow) * pageBytes);
  }
  async function find({ bytes: page, at }: Value, key: string): Promise<Value | undefined> {
    const starts = Array.from(
      { length: page.readUInt16LE(10) },
      (_, index) => headerBytes + index * elementBytes,
    );
    const keyAt = (start: number): [from: number, to: number] => {
      const fields = isBranch(page) ? start : start + 4;
      const from = start + page.readUInt32LE(fields);
      return [from, from + page.readUInt32LE(fields + 4)];
    };
    const order = (start: number) => page.subarray(...keyAt(start)).compare(Buffer.from(key));
    const start = starts.findLast((each) => order(each) <= 0);
    if (start === undefined) return undefined;
    if (isBranch(page)) return find(await pageOf(page.readBigUInt64LE(start + 8)), key);
    const [, from] = keyAt(start);
    const bytes = page.subarray(from, from + page.readUInt32LE(start + 12));
    return order(start) === 0 ? { bytes, at: at + from } : undefined;
  }
  const metas = await Promise.all([0, pageBytes].map((at) => readAt(file, at + headerBytes, 64)));
  const [newest] = metas
    .map(({ bytes }) => bytes)
    .sort((a, b) => Number(b.readBigUInt64LE(48) - a.readBigUInt64LE(48)));
  const root = await pageOf(newest?.readBigUInt64LE(16) ?? 0n);
  async function entryOf(name: string, key: string): Promise<Value | undefined> {
    const bucket = await find(root, name);
    if (!bucket) return undefined;
    // A small bucket has no page of its own, and follows its header.
    const id = bucket.bytes.readBigUInt64LE();
    return find(id === 0n ? { bytes: bucket.bytes.subarray(16), at: bucket.at + 16 } : await pageOf(id), key);
  }
  const sizeBytes = Number(newest?.readBigUInt64LE(40)) * pageBytes;
  return { transaction: newest?.readBigUInt64LE(48) ?? 0n, sizeBytes, entryOf };
}
