import type { Readable } from 'node:stream';

/**
 * Splits a stream into chunks of `bytesOf(index)`. Only the last may be shorter. Two buffers are reused, so a chunk is
 * valid until the next but one is requested.
 */
export async function* chunksOf(
  source: Readable,
  bytesOf: (index: number) => number,
): AsyncGenerator<{ chunk: Buffer; isLast: boolean }> {
  let index = 0;
  const bufferFor = (used?: Buffer) =>
    used?.length === bytesOf(index) ? used : Buffer.allocUnsafeSlow(bytesOf(index));
  let [buffer, other]: [Buffer, Buffer | undefined] = [Buffer.alloc(0), undefined];
  let filled = 0;
  for await (const block of source as AsyncIterable<Buffer>) {
    // Most objects are one block, and need no buffer.
    if (filled === 0 && block.length < bytesOf(0)) {
      [buffer, filled] = [block, block.length];
      continue;
    }
    if (buffer.length < bytesOf(index)) {
      const first = buffer;
      buffer = bufferFor();
      first.copy(buffer);
    }
    for (let rest = block; rest.length > 0;) {
      if (filled === buffer.length) {
        yield { chunk: buffer, isLast: false };
        index += 1;
        [buffer, other, filled] = [bufferFor(other), buffer, 0];
      }
      const copied = rest.copy(buffer, filled);
      filled += copied;
      rest = rest.subarray(copied);
    }
  }
  yield { chunk: buffer.subarray(0, filled), isLast: true };
}
