import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { runFolder, takeFolder } from './run-folder.ts';

test("a run clears an earlier run's files, and never the user's", async (t) => {
  const folder = runFolder(mkdtempSync(join(tmpdir(), 'quorate-run-')));
  t.after(() => rmSync(folder.dir, { recursive: true }));
  const file = join(folder.redis, 'dump.rdb');
  mkdirSync(folder.redis);
  writeFileSync(file, '');
  await assert.rejects(takeFolder(folder), { code: 'CONFIG_INVALID' });
  rmSync(file);
  await (await takeFolder(folder))();
  writeFileSync(file, '');
  await takeFolder(folder);
  assert.equal(existsSync(file), false);
});
