import { QuorateError } from '../../errors/catalogue.ts';
import { inMebibytes, limits } from '../../reconciler/limits.ts';

/** Like `response.json()`. The limit of a connection is not enough here, because `fetch` decompresses what it receives. */
export async function jsonOf({ body, url }: Response): Promise<unknown> {
  const blocks: Uint8Array[] = [];
  let bytes = 0;
  for await (const block of body ?? []) {
    bytes += block.length;
    if (bytes > limits.connectionBytes) {
      const limit = inMebibytes(limits.connectionBytes);
      throw new QuorateError('ANSWER_TOO_LARGE', `${url} has exceeded the limit of ${limit} for a response`);
    }
    blocks.push(block);
  }
  return JSON.parse(Buffer.concat(blocks).toString());
}
