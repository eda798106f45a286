import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { test } from 'node:test';

/** As JavaScript, like in the image. The TypeScript loader would change the heap, and hide the hang. */
const runtime = ['runtime.ts', '../../libs/service/exit.ts']
  .map((path) => stripTypeScriptTypes(readFileSync(new URL(path, import.meta.url), 'utf8')))
  .join('');

/** Ends while V8 compiles many functions in the background. With `process.exit()` in its place, this often hangs. */
const compiling = `
  ${runtime}
  collectInOneStep();
  const rows = [];
  for (let a = 0; a < 50_000; a++) rows.push({ a, b: [a] });
  const body = 's += h(x.a) * x.b[0];'.repeat(100);
  const hot = Array.from({ length: 300 }, (_, n) => new Function('x', 'h', 'let s = ' + n + ';' + body + 'return s'));
  for (let i = 0; i < 520; i++) for (const f of hot) f(rows[i], i % 2 ? Math.abs : Math.sign);
  collectIncrementally();
`;

const exitCodeOf = (script: string) =>
  spawnSync(process.execPath, ['--max-semi-space-size=1', '--input-type=module', '--eval', script], {
    timeout: 120_000,
    killSignal: 'SIGKILL',
  }).status;

test('a job ends while V8 still compiles', () => {
  assert.equal(exitCodeOf(`${compiling} exitWhenIdle(0);`), 0);
});

test('a job that left a timer behind ends with its exit code', () => {
  assert.equal(exitCodeOf(`${compiling} setInterval(() => {}, 100); exitWhenIdle(3);`), 3);
});
