import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Cases per CRD in a full run. */
const fullRunCount = 2000;

/** Runs the bad input of a full run. Returns whether it passed, and its section of the report. */
export function runInput(seed: number): { isHealthy: boolean; section: string[] } {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-input-'));
  const reportPath = join(folder, 'report.md');
  try {
    const env = {
      ...process.env,
      FAULTS_CASES: String(fullRunCount),
      FAULTS_SEED: String(seed),
      FAULTS_REPORT: reportPath,
    };
    const args = ['--test', '--test-timeout=1800000', 'test/faults/input/input.test.ts'];
    const { status } = spawnSync(process.execPath, args, { stdio: 'inherit', env });
    const isHealthy = status === 0;
    const counts = readFileSync(reportPath, 'utf8').trimEnd().split('\n');
    const outcome = `**${isHealthy ? 'holds' : 'FAILED'}** (${fullRunCount} cases a definition, seed ${seed})`;
    return { isHealthy, section: ['## Bad input', '', outcome, '', ...counts, ''] };
  } catch {
    // It exited before writing its counts, and has printed why.
    return { isHealthy: false, section: ['## Bad input', '', '**FAILED**', ''] };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
