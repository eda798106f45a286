const size = 200;

/** One at a time is too slow, and all at once overflows the server's queue. */
export async function inBatches<T, R>(items: T[], read: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let start = 0; start < items.length; start += size)
    results.push(...(await Promise.all(items.slice(start, start + size).map(read))));
  return results;
}
