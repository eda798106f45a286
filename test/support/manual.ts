import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';

/** Runs the manual's commands as they are written. */

export const pageOf = (name: string): string => readFileSync(`docs/${name}.md`, 'utf8');

/** Each ends with a newline. A block in a list is indented. */
export const shellBlocksIn = (text: string): string[] =>
  [...text.matchAll(/^ *```sh\n(.*?)^ *```$/gms)].map(([, block = '']) => block);

export async function runAsWritten(command: string, cwd: string, KUBECONFIG: string): Promise<string> {
  const script = `quorate() { node ${resolve('services/cli/main.ts')} "$@"; }; ${command}`;
  const running = promisify(execFile)('bash', ['-eo', 'pipefail', '-c', script], {
    cwd,
    env: { ...process.env, KUBECONFIG },
    maxBuffer: 64 << 20,
  });
  running.child.stdin?.end();
  return (await running).stdout;
}
