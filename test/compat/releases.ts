import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';

/** Every release so far, by its commit, the oldest first. The first two call themselves 0.1.0, then come 0.2.0 to 0.5.0. */
export const releases = ['f25e926', '69c6756e', '18538203', '7cd2b132', '90858537', '2cd8b83d'];

/** The folder with the sources and dependencies of a release. It is made once, from git. */
export function checkoutOf(commit: string): string {
  if (!releases.includes(commit)) throw new Error(`${commit} is no release: ${releases.join(', ')}`);
  // Not in the cache under node_modules, where Node runs no TypeScript.
  const folder = `/var/tmp/quorate-release-${commit}`;
  if (existsSync(folder)) return folder;
  const partial = `${folder}.partial`;
  rmSync(partial, { recursive: true, force: true });
  mkdirSync(partial);
  execFileSync('bash', [
    '-o',
    'pipefail',
    '-c',
    'git archive "$1" | tar -x -C "$2"',
    'bash',
    commit,
    partial,
  ]);
  execFileSync('npm', ['ci', '--ignore-scripts', '--prefer-offline', '--loglevel=error'], { cwd: partial });
  renameSync(partial, folder);
  return folder;
}
