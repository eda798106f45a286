import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { entriesIn } from './secrets.ts';

test('a password that ends in a line break keeps it, as it does in members', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-secret-'));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'password'), 's3cret\n');
  assert.deepEqual(entriesIn(folder), { password: 's3cret\n' });
});
