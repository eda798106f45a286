import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, test } from 'node:test';
import { isError, messageOf } from '../errors/catalogue.ts';
import { openStore } from './open.ts';

const folder = await mkdtemp(join(tmpdir(), 'quorate-store-'));
after(() => rm(folder, { recursive: true, force: true }));

const { signal } = new AbortController();

test('a stalled transfer times out', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const store = await openStore({ claim: { name: 'backups' } }, {}, folder);
  const hanging = new Readable({ read: () => undefined });
  const written = store.write('data', hanging, signal);
  hanging.push('one');
  await new Promise(setImmediate);
  t.mock.timers.tick(15 * 60_000);
  await assert.rejects(written, (error) => isError(error, 'STORE_UNREACHABLE'));
  assert.deepEqual(await store.list('', signal), []);
});

test('an error never quotes the storage credentials', async () => {
  for (const [entry, wrong] of [
    ['access-token', 'ya29.one\nya29.two'],
    ['credentials.json', 'ya29'],
  ] as const) {
    const opened = openStore({ gcs: { bucket: 'b', secret: 's' } }, { [entry]: wrong }, folder);
    await assert.rejects(opened, (error) => {
      assert.ok(isError(error, 'CONFIG_INVALID') && !messageOf(error).includes('ya29'));
      return true;
    });
  }
});

test('a key of secretKeys that the Secret lacks is named, and the standard key is not used instead', async () => {
  const gcs = { bucket: 'b', secret: 's', secretKeys: { credentials: 'constructor' } };
  await assert.rejects(openStore({ gcs }, { 'credentials.json': '{}' }, folder), /has no constructor/);
});

test('the prefix of a PVC is a folder, however it is spelt, and stays inside the volume', async () => {
  const opened = (prefix: string) => openStore({ claim: { name: 'backups', prefix } }, {}, folder);
  await (await opened('/nightly')).write('a/data', Readable.from(['one']), signal);
  for (const prefix of ['/nightly', 'nightly/', './nightly', '//nightly//'])
    assert.deepEqual(await (await opened(prefix)).list('a', signal), [{ name: 'a/data' }]);
  await assert.rejects(opened('../up'), /must not contain "\.\."/);
});
