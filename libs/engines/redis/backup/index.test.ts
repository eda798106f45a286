import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { backupDriver } from './index.ts';

const home = await mkdtemp(join(tmpdir(), 'quorate-redis-settled-'));
after(() => rm(home, { recursive: true, force: true }));

/** Creates a member's data directory with these backup files downloaded. */
async function fetched(member: string, ...names: string[]): Promise<string> {
  const folder = join(home, member);
  await mkdir(join(folder, 'backup'), { recursive: true });
  for (const name of names) await writeFile(join(folder, 'backup', name), name);
  return folder;
}

const listIn = (folder: string) => readFile(join(folder, 'appendonlydir/appendonly.aof.manifest'), 'utf8');

test('a restore loads the first shard last to keep its functions, and appends to a new AOF', async () => {
  const folder = await fetched('new', 'shard-002.rdb', 'shard-001.rdb');
  assert.equal(backupDriver.hasBegun?.(folder), false);
  await backupDriver.settle?.(folder);
  assert.deepEqual((await listIn(folder)).match(/\S+\.(rdb|aof)(?= )/g), [
    ...['shard-002.rdb', 'before-shard-001.rdb.aof', 'shard-001.rdb', 'written.aof'],
  ]);
  assert.equal(backupDriver.hasBegun?.(folder), true);
});

test('a restore leaves existing data untouched', async () => {
  const folder = await fetched('begun', 'shard-001.rdb');
  await backupDriver.settle?.(folder);
  const before = await listIn(folder);
  await fetched('begun', 'shard-002.rdb');
  await backupDriver.settle?.(folder);
  assert.equal(await listIn(folder), before);
  assert.equal(existsSync(join(folder, 'backup')), false);
});

test('a member with no share of the backup starts empty', async () => {
  const folder = await fetched('empty');
  await backupDriver.settle?.(folder);
  assert.equal(backupDriver.hasBegun?.(folder), false);
});
