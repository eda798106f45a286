import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';

test("a driver's warnings are JSON lines of the log", () => {
  const script = `
    import { setImmediate } from 'node:timers/promises';
    import { settings } from '${new URL('config.ts', import.meta.url)}';
    import { runService } from '${new URL('run.ts', import.meta.url)}';
    await runService('test', settings, async () => {
      console.warn('to the console');
      process.emitWarning('to the process', { code: 'DRIVER' });
      await setImmediate();
    });`;
  const env = { NATS_URL: 'nats://127.0.0.1:1' };
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', script], {
    env,
    encoding: 'utf8',
  });
  const lines = stderr
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  assert.deepEqual(
    lines.filter(({ level }) => level === 'warn').map(({ msg }) => msg),
    ['to the console', 'to the process'],
  );
});
