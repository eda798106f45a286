import assert from 'node:assert/strict';
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { script } from './load.ts';

const watchdog = script('libs/members/scripts/end-if-stalled.sh').replaceAll('/proc/', 'proc/');

/** The restore exits with 7 after 200 minutes, which pass at once. A sidecar is busy throughout. */
function restoreWriting(bytesPerMinute: number | 'unknown'): SpawnSyncReturns<string> {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-stall-'));
  const container = `
    mkdir -p proc/self proc/1 proc/2 && mkfifo finished
    echo own >proc/self/cgroup; echo own >proc/1/cgroup; echo sidecar >proc/2/cgroup
    wrote() { printf 'wchar: %s\\nread_bytes: 0\\nwrite_bytes: 0\\n' $((passed * $2)) >proc/$1/io; }
    sleep() {
      passed=$((passed + 1))
      [ $passed -lt 200 ] || { echo >finished; return 1; }
      [ ${bytesPerMinute} = unknown ] || wrote 1 ${bytesPerMinute}
      wrote 2 100000000
    }`;
  const restore = ['sh', '-c', 'read line <finished; exit 7'];
  const ended = spawnSync('sh', ['-c', `${container}\n${watchdog}`, 'restore', ...restore], {
    cwd,
    encoding: 'utf8',
  });
  rmSync(cwd, { recursive: true });
  return ended;
}

test('a restore that only idles is killed, and says why', () => {
  const { status, stderr } = restoreWriting(100_000);
  assert.equal(status, 137);
  assert.match(stderr, /the restore has stalled/);
});

test('a slow restore runs for hours, as does one that cannot be measured', () => {
  assert.deepEqual([restoreWriting(1_000_000).status, restoreWriting('unknown').status], [7, 7]);
});
