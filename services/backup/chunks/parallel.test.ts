import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import type { ChunkedManifest } from '../../../libs/members/backup/manifest.ts';
import type { BackupFile } from '../../../libs/reconciler/backup.ts';
import type { Store } from '../../../libs/store/store.ts';
import { memoryStore } from '../../../test/support/memory-store.ts';
import { readingAhead } from '../read.ts';
import { indexWriter } from './index-files.ts';
import { type Chain, readChunk, writeChunk } from './objects.ts';
import { chunkedParts } from './read.ts';
import { writeParts } from './write.ts';

const { signal } = new AbortController();
const placeIn = (store: Store) => ({ store, cipher: undefined, folder: 'c/backup', signal });

const file = (name: string, group?: string, opened?: () => unknown): BackupFile => ({
  name,
  ...(group && { group }),
  open: () =>
    Readable.from(
      (async function* () {
        await opened?.();
        yield Buffer.from(name);
      })(),
      { objectMode: false },
    ),
});

/** The most reads that were in flight together. */
function watching(store: Store) {
  const reads = { now: 0, most: 0 };
  const read: Store['read'] = async (...asked) => {
    reads.most = Math.max(reads.most, ++reads.now);
    await new Promise(setImmediate);
    reads.now--;
    return store.read(...asked);
  };
  return { reads, place: placeIn({ ...store, read }) };
}

async function contentsOf(place: ReturnType<typeof placeIn>, written: object): Promise<string[]> {
  const contents: string[] = [];
  for await (const { read } of readingAhead(chunkedParts(place, written as ChunkedManifest)))
    contents.push(await text(read()));
  return contents;
}

test('members are read in parallel, a file without a group after them, and the order is kept', async () => {
  const place = placeIn(memoryStore());
  const third = Promise.withResolvers<void>();
  let isRead = false;
  const files = [
    file('a1', 'a', () => third.promise),
    file('a2', 'a', () => {
      isRead = true;
    }),
    file('b', 'b', () => third.promise),
    file('c', 'c', third.resolve),
    file('summary', undefined, () => assert.ok(isRead)),
  ];
  const written = await writeParts(place, files, undefined, () => undefined);
  assert.deepEqual(await contentsOf(place, written), ['a1', 'a2', 'b', 'c', 'summary']);
});

test('a member that fails stops the others, and its error is reported', async () => {
  const silent = { ...file('a', 'a'), open: () => new Readable({ read() {} }) };
  const files = [silent, file('b', 'b', () => Promise.reject(new Error('b is gone')))];
  await assert.rejects(
    writeParts(placeIn(memoryStore()), files, undefined, () => undefined),
    /b is gone/,
  );
});

test('index lines that wait for their turn are set aside in the store', async () => {
  const store = memoryStore();
  const aside = indexWriter(placeIn(store));
  const lines = Array.from({ length: 9000 }, (_, number) => ({
    key: `${number}`,
    chain: ['a', 'b'],
    part: 'a\tfile',
  }));
  for (const line of lines) await aside.add(line);
  assert.equal((await store.list('', signal)).length, 2);
  assert.deepEqual(await Array.fromAsync(aside.takeBack()), lines);
  assert.deepEqual(await store.list('', signal), []);
});

test('a chunk with six patches is read in one round trip', async () => {
  const [store, data] = [memoryStore(), randomBytes(50_000)];
  let chain: Chain | undefined;
  for (let day = 0; day < 7; day++)
    ({ chain } = await writeChunk(placeIn(store), data.fill(day, 0, 9), chain));
  const { reads, place } = watching(store);
  assert.deepEqual([await readChunk(place, chain ?? []), reads.most], [data, 7]);
});

test('a restore downloads ahead across small files', async () => {
  const store = memoryStore();
  const names = Array.from({ length: 40 }, (_, number) => `table-${number}`);
  const written = await writeParts(
    placeIn(store),
    names.map((name) => file(name)),
    undefined,
    () => undefined,
  );
  const { reads, place } = watching(store);
  assert.deepEqual([await contentsOf(place, written), reads.most], [names, 16]);
});
