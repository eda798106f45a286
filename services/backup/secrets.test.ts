import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { entriesIn, mountedTls } from './secrets.ts';

test('a password that ends in a line break keeps it, as it does in members', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-secret-'));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'password'), 's3cret\n');
  assert.deepEqual(entriesIn(folder), { password: 's3cret\n' });
});

test('a running job gets the renewed certificate', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-secret-'));
  t.after(() => rm(folder, { recursive: true }));
  const files = { authority: 'ca.crt', certificate: 'tls.crt', key: 'tls.key' };
  const tls = mountedTls(folder, files);
  for (const age of ['old', 'new']) {
    for (const name of Object.values(files)) await writeFile(join(folder, name), `${age} ${name}`);
    assert.deepEqual(
      { ...tls },
      { authority: `${age} ca.crt`, certificate: `${age} tls.crt`, key: `${age} tls.key` },
    );
  }
});
