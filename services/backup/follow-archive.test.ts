import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { zstdCompressSync } from 'node:zlib';
import { segmentName } from '../../libs/members/backup/archive-segments.ts';
import { folderStore } from '../../libs/store/folder.ts';
import { followArchive } from './follow-archive.ts';

test('a standby finds each new segment without listing the whole archive again', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-follow-'));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const { signal } = t;
  const files = folderStore(folder);
  const archive = (number: number) => {
    const data = Buffer.from(String(number));
    const name = segmentName({
      ...{ stretch: 'shop/ns/orders/c/log/20261210T030000-a', number, untilMs: Date.now() },
      ...{ file: 'log.1', offset: number, sizeBytes: data.length, isCompressed: true },
      sha256: createHash('sha256').update(data).digest('hex'),
    });
    return files.write(name, Readable.from([zstdCompressSync(data)]), signal);
  };
  for (let number = 1; number <= 198; number++) await archive(number);
  const listed: number[] = [];
  const list: typeof files.list = async (...args) => {
    const found = await files.list(...args);
    listed.push(found.length);
    return found;
  };
  const scan: typeof files.scan = (...args) =>
    expected > 1 ? assert.fail('it lists the stretch again') : files.scan(...args);
  const place = {
    store: { ...files, list, scan },
    cipher: undefined,
    kind: 'Shop',
    cluster: 'ns/orders',
    signal,
  };
  let expected = 1;
  for await (const { data } of followArchive(place, { file: 'log.1', offset: 0 })) {
    assert.equal(data.toString(), String(expected));
    if (expected === 198) await Promise.all([199, 200, 201].map(archive));
    if (++expected > 201) break;
  }
  assert.deepEqual(listed, [100, 2]);
});
