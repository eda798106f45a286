import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, afterEach } from 'node:test';
import { runFolder } from '../../services/cli/run-folder.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { programsNeeded } from '../../services/cli/toolchain/programs.ts';
import { type Stand, startStand } from './stand.ts';

/** Small, so that a test can fill NATS: it reserves 96 MiB for our streams. */
const retention = { QUORATE_EVENTS_MIB: '16', QUORATE_DECISIONS_MIB: '16' };

const settings = {
  // Short, so that a dead worker's locks expire quickly.
  QUORATE_LOCK_MS: '1500',
  // Low, so that tasks queue up when many clusters change.
  QUORATE_CONCURRENCY: '4',
};

/**
 * A stand with two workers for one test file. It stops after the last test, and fails if a process exited without a
 * signal from a test. Logs are kept on failure. The first worker may have its own settings.
 */
export async function openStand(
  settingsOfFirst?: (stand: Stand) => Promise<Record<string, string>>,
): Promise<Stand> {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-pipeline-'));
  const programs = await ensurePrograms(programsNeeded({ kube: false, nats: false, redis: false }), () => {});
  const ended: string[] = [];
  const stand = await startStand({ dir, programs, settings: retention, report: (line) => ended.push(line) });
  let hasFailed = false;
  afterEach((context) => {
    // Not in the type definitions yet.
    hasFailed ||= !(context as unknown as { passed: boolean }).passed;
  });
  after(async () => {
    await stand.stop();
    if (hasFailed) console.error(`logs: ${runFolder(dir).logs}`);
    else await rm(dir, { recursive: true, force: true });
    const byThemselves = ended.filter((line) => !line.includes('(SIGKILL)'));
    assert.deepEqual(byThemselves, []);
  });
  const own = await settingsOfFirst?.(stand);
  await stand.startWorkers(2, (name) => ({ ...settings, ...(name === 'worker-1' && own) }));
  return stand;
}
