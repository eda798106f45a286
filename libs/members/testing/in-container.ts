import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

/** Runs lines of a start script with these files in place of /sys/fs/cgroup, and returns what they print. */
export function runInContainer(script: string, cgroup: Record<string, string>, env: object = {}): string {
  const root = mkdtempSync(join(tmpdir(), 'quorate-cgroup-'));
  try {
    for (const [path, value] of Object.entries(cgroup)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), `${value}\n`);
    }
    const options = { env: { PATH: process.env['PATH'], ...env }, encoding: 'utf8' } as const;
    return execFileSync('sh', ['-euc', script.replaceAll('/sys/fs/cgroup', root)], options).trim();
  } finally {
    rmSync(root, { recursive: true });
  }
}
