import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { shareOf } from './job.ts';

test('backup files are distributed evenly over any number of members', async () => {
  const counts = fc.tuple(fc.integer({ min: 1, max: 40 }), fc.integer({ min: 1, max: 40 }));
  await fc.assert(
    fc.property(counts, ([files, members]) => {
      const parts = Array.from({ length: files }, (_, index) => index);
      const shares = Array.from({ length: members }, (_, index) => shareOf(parts, { index, of: members }));
      assert.deepEqual(shares.flat(), parts);
      const sizes = shares.map(({ length }) => length);
      assert.ok(Math.max(...sizes) - Math.min(...sizes) <= 1);
    }),
  );
});
