/**
 * Yields the non-empty lines. Throws if the stream ends in mid-line, so that truncation is not mistaken for the end.
 */
export async function* readLines(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string, void> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let rest = '';
  for await (const chunk of chunks) {
    const [first = '', ...others] = decoder.decode(chunk, { stream: true }).split('\n');
    rest += first;
    for (const next of others) {
      if (rest.trim() !== '') yield rest;
      rest = next;
    }
  }
  if ((rest + decoder.decode()).trim() !== '') throw new Error('the stream ended in the middle of a line');
}
