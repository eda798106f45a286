/** A smaller buffer may be a part of Node's shared pool. */
const minBytes = 1 << 20;

/**
 * Frees a chunk's memory now, and empties all views of it. Left to the garbage collector, every few chunks would cause
 * a full collection, which costs more than compressing them.
 */
export function free(data: Buffer | undefined): void {
  if (data && data.buffer.byteLength >= minBytes) (data.buffer as ArrayBuffer).transfer(0);
}

/** Frees each block when the next is requested. The reader must keep none. */
export async function* freeing(blocks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  for await (const block of blocks) {
    yield block;
    free(block);
  }
}
