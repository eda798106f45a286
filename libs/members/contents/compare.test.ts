import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Contents, Range } from '../../reconciler/contents.ts';
import { type Bounds, splitByKey } from './checksum.ts';
import { type Comparing, compare } from './compare.ts';
import { checkKnown, readBefore } from './known.ts';

/** One table, whose keys are its indexes. It counts the rows that it reads. */
function serverOf(length: number) {
  const state = {
    rows: new Int32Array(length),
    read: 0,
    file: 1,
    objects: { 'index i': '' } as Record<string, string>,
    next: '5',
  };
  const contents: Contents<Range & Bounds<number>> = {
    inventory: async () => ({ objects: { ...state.objects }, counters: { 'sequence s': state.next } }),
    tables: async () => [{ name: 'table t', bytes: length * 1000, file: state.file }],
    split: (range, items) =>
      splitByKey(range, async ({ from = 0, to = length }) => (from + items < to ? from + items : undefined)),
    async checksum({ from, to }) {
      const rows = state.rows.subarray(from, to);
      state.read += rows.length;
      return { count: rows.length, sum: String(rows.reduce((sum, each) => sum + each, 0)) };
    },
  };
  return Object.assign(state, { contents });
}

/** Until the source is at rest, row 7 of the copy never has a value that the source was seen with. */
function busyPair(length: number) {
  const [source, copy] = [serverOf(length), serverOf(length)];
  const compared: Comparing['compared'] = new Map();
  let value = 0;
  async function run(isAtRest: boolean) {
    const catchUp = async () => {
      [copy.rows[7], source.rows[7]] = isAtRest ? [value, value] : [++value, ++value];
      return true;
    };
    await catchUp();
    source.read = 0;
    return compare({
      source: source.contents,
      copy: copy.contents,
      compared,
      isAtRest,
      catchUp,
      pace: async () => {},
    });
  }
  return { source, copy, run };
}

test('what is read during the pause does not grow with the data', async () => {
  for (const length of [100_000, 1_000_000]) {
    const { source, run } = busyPair(length);
    assert.deepEqual((await run(false)).skipped, ['table t: a part of it changed during each read']);
    assert.deepEqual(await run(true), { differences: [], skipped: [], objects: 1, tables: 1 });
    assert.equal(source.read, 100);
  }
});

test('a difference is found while the source serves, and ends once it is mended', async () => {
  const { copy, run } = busyPair(100_000);
  Object.assign(copy, { objects: { 'role r': '' }, next: '4' }).rows[500] = 1000;
  assert.deepEqual((await run(false)).differences, [
    'index i is missing in the copy',
    'role r is only in the copy',
    'sequence s is behind in the copy',
    'table t has other contents in the copy',
  ]);
  Object.assign(copy, { objects: { 'index i': '' }, next: '9' }).rows[500] = 0;
  assert.deepEqual((await run(false)).differences, []);
});

test('a difference beside a busy row is found during the pause, and is not forgotten', async () => {
  const { copy, run } = busyPair(100_000);
  copy.rows[8] = 1000;
  const counts = [await run(false), await run(true), await run(false)].map(
    ({ differences }) => differences.length,
  );
  assert.deepEqual(counts, [0, 1, 1]);
});

test('a table that was rewritten since its comparison is read again', async () => {
  const { source, run } = busyPair(100_000);
  await run(false);
  Object.assign(source, { file: 2 }).rows[90_000] = 1;
  assert.equal((await run(true)).differences.length, 1);
});

test('what neither side can read is different', async () => {
  const { source, copy, run } = busyPair(10);
  for (const { contents } of [source, copy]) contents.checksum = () => Promise.reject(new Error('denied'));
  assert.deepEqual((await run(false)).differences, ['table t cannot be read on the source: denied']);
});

test('a drill expects only what was the same before and after its point in time', async () => {
  const [source, copy] = [serverOf(10_000), serverOf(10_000)];
  const readAfter = await readBefore(source.contents);
  [source.rows[7], copy.rows[7]] = [2, 1];
  const known = await readAfter(source.contents);
  assert.deepEqual(await checkKnown(known, copy.contents), {
    differences: [],
    equal: 23,
    unknown: ['table t'],
  });
  Object.assign(copy, { objects: {}, rows: copy.rows.subarray(0, 9900) });
  assert.deepEqual((await checkKnown(known, copy.contents)).differences, [
    'index i is missing in the copy',
    'table t has at least 100 fewer in the copy',
  ]);
});
