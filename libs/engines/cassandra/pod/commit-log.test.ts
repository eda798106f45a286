import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { script } from '../../../members/scripts/load.ts';

test('the segments of a failed start are removed, and never those of a start that has served', (t) => {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-commit-log-'));
  t.after(() => rmSync(cwd, { recursive: true }));
  const pathOf = (id: string) => join(cwd, `commitlog/CommitLog-${id}.log`);
  const start = () =>
    execFileSync('bash', ['-euc', script('libs/engines/cassandra/pod/commit-log.sh')], { cwd });
  const startAfter = (...written: string[]) => {
    for (const id of written) writeFileSync(pathOf(id), 'header');
    start();
    return readdirSync(join(cwd, 'commitlog'))
      .map((name) => name.slice(10, -4))
      .sort();
  };
  start();
  mkdirSync(join(cwd, 'commitlog'));
  writeFileSync(pathOf('7-101'), Buffer.alloc(32));
  const crashed = ['7-100', '7-99'];
  assert.deepEqual(startAfter(...crashed), crashed);
  assert.deepEqual(startAfter('7-200', '7-201'), crashed);
  assert.deepEqual(startAfter('8-300'), crashed);

  // The replay succeeds.
  for (const id of crashed) rmSync(pathOf(id));
  assert.deepEqual(startAfter('8-400', '8-401'), ['8-400', '8-401']);
  assert.deepEqual(readdirSync(cwd).sort(), ['commitlog', 'replaying-401']);
});
