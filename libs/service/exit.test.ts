import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

const endings: [how: string, code: string, status: number][] = [
  ['returns', '', 0],
  ['fails', 'throw new Error("broken")', 1],
  ['gets a second signal', 'process.emit("SIGTERM"); process.emit("SIGTERM")', 1],
];

for (const [how, code, status] of endings)
  test(`a service that ${how} ends, although one of its threads never does`, (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-exit-'));
    t.after(() => rmSync(folder, { recursive: true }));
    execFileSync('mkfifo', [join(folder, 'fifo')]);
    const script = `
      import { open, stat } from 'node:fs/promises';
      import { runProcess } from '${new URL('process.ts', import.meta.url)}';
      process.once('exit', () => console.log('cleaned up'));
      await runProcess('test', async () => { open('fifo'); await stat('.'); ${code} });`;
    const options = { cwd: folder, timeout: 60_000, killSignal: 'SIGKILL', encoding: 'utf8' } as const;
    const ended = spawnSync(process.execPath, ['--input-type=module', '--eval', script], options);
    assert.equal(ended.status, status);
    assert.match(ended.stdout, /cleaned up/);
    assert.doesNotMatch(ended.stderr, /Warning/);
  });
