import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { script } from '../../../members/scripts/load.ts';

test('the segments of a failed start are moved aside, and never those of a start that has served', (t) => {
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
  assert.deepEqual(readdirSync(cwd).sort(), [
    ...['7-200', '7-201', '8-300'].map((id) => `aside-CommitLog-${id}.log`),
    'commitlog',
    'replaying-401',
  ]);
});

test('segments are kept for a week and in a twentieth of the volume, and the log names each', (t) => {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-commit-log-'));
  t.after(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, 'commitlog'));
  const headless = Buffer.concat([Buffer.alloc(16), randomBytes(100_000)]);
  function logAfter(id: number): string {
    writeFileSync(join(cwd, `commitlog/CommitLog-7-${id}.log`), headless);
    const onSmallVolume = `stat() { echo 1000000; }\n${script('libs/engines/cassandra/pod/commit-log.sh')}`;
    const { status, stderr } = spawnSync('bash', ['--norc', '-euc', onSmallVolume], {
      cwd,
      encoding: 'utf8',
    });
    assert.deepEqual([status, readdirSync(join(cwd, 'commitlog'))], [0, []]);
    return stderr;
  }
  const first = join(cwd, 'aside-CommitLog-7-1.log');
  assert.match(logAfter(1), /^moved .* to .*aside-CommitLog-7-1.log: it has no header/);
  assert.match(logAfter(2), /^deleting .*7-2.log: .* no room/);
  assert.deepEqual(readFileSync(first), headless);
  utimesSync(first, 0, 0);
  assert.match(logAfter(3), /^deleting aside-CommitLog-7-1.log.*\nmoved .*7-3.log/);
});
