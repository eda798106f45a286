/** Reads exact amounts from a stream. Both functions return less only at its end. */
export interface ByteReader {
  /** The next bytes as they arrive, without a copy. */
  slices(bytes: number): AsyncGenerator<Buffer>;
  /** The next bytes in one buffer, after `before`. */
  read(bytes: number, before?: Buffer): Promise<Buffer>;
  /** Ends the stream. */
  close(): Promise<void>;
}

export function byteReader(source: AsyncIterable<Buffer>): ByteReader {
  const blocks = source[Symbol.asyncIterator]();
  let rest: Buffer = Buffer.alloc(0);
  async function* slices(bytes: number): AsyncGenerator<Buffer> {
    for (let left = bytes; left > 0;) {
      if (rest.length === 0) {
        const next = await blocks.next();
        if (next.done) return;
        rest = next.value;
      }
      const slice = rest.subarray(0, Math.min(left, rest.length));
      [rest, left] = [rest.subarray(slice.length), left - slice.length];
      yield slice;
    }
  }
  return {
    slices,
    async read(bytes, before) {
      const buffer = Buffer.allocUnsafe((before?.length ?? 0) + bytes);
      let filled = before?.copy(buffer) ?? 0;
      for await (const slice of slices(bytes)) filled += slice.copy(buffer, filled);
      return buffer.subarray(0, filled);
    },
    close: async () => void (await blocks.return?.()),
  };
}
