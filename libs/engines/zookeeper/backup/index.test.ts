import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'node:test';
import { backupDriver } from './index.ts';

test('a backup is restored once, with a zxid above any that clients have seen', async (context) => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-zookeeper-'));
  context.after(() => rm(folder, { recursive: true }));
  const fetch = async (content: string) => {
    await mkdir(join(folder, 'backup'), { recursive: true });
    await writeFile(join(folder, 'backup/snapshot.20000013f'), content);
  };
  await fetch('ZKSN: the data');
  await backupDriver.settle?.(folder);
  const [name = ''] = await readdir(join(folder, 'version-2'));
  assert.match(name, /^snapshot\.[0-9a-f]+00000000$/);
  assert.ok(BigInt(`0x${name.slice('snapshot.'.length)}`) > 0x20000013fn);

  await fetch('the same again, after it has run');
  await backupDriver.settle?.(folder);
  assert.deepEqual(await readdir(folder), ['version-2']);
  assert.equal(await readFile(join(folder, 'version-2', name), 'utf8'), 'ZKSN: the data');

  await rm(join(folder, 'version-2'), { recursive: true });
  await fetch('nothing of the kind');
  await assert.rejects(async () => backupDriver.settle?.(folder), /not a ZooKeeper snapshot/);
});
