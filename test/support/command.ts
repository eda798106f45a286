import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { until } from './wait.ts';

const main = join(import.meta.dirname, '../../services/cli/main.ts');

/** A test must never reach the cluster of ~/.kube/config. */
export const noHome = '/nonexistent';

/** The command line of Quorate as a user's shell would run it, without what this shell may have set. */
export function quorate(
  t: TestContext,
  parameters: string[],
  environment: Record<string, string | undefined> = {},
) {
  const base = {
    ...process.env,
    KUBECONFIG: undefined,
    NATS_URL: undefined,
    REDIS_URL: undefined,
    HOME: noHome,
  };
  const child = spawn(process.execPath, [main, ...parameters], {
    env: { ...base, ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  t.after(() => child.kill('SIGKILL'));
  const run = { child, output: '', exited: once(child, 'close').then(([code]) => code as number | null) };
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk: Buffer) => {
      run.output += chunk.toString();
    });
  }
  return run;
}

type Run = ReturnType<typeof quorate>;

export async function said(run: Run, pattern: RegExp, limitMs = 60_000): Promise<RegExpMatchArray> {
  await until(`it says ${pattern}`, () => pattern.test(run.output) || run.child.exitCode !== null, limitMs);
  return run.output.match(pattern) ?? assert.fail(`it ended without saying ${pattern}:\n${run.output}`);
}

export function freshFolder(t: TestContext): string {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-up-'));
  t.after(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}
