import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Bench } from './bench.ts';

const run = promisify(execFile);

export const releaseName = 'quorate';

/** Runs Helm with one kubeconfig. Returns stdout; throws with Helm's error output. */
export type Helm = (...args: string[]) => Promise<string>;

export function createHelm(program: string, kubeconfigPath: string): Helm {
  return async (...args) => {
    const { stdout } = await run(program, ['--kubeconfig', kubeconfigPath, ...args], {
      timeout: 300_000,
      maxBuffer: 2 ** 26,
    });
    return stdout;
  };
}

export const helmOf = ({ kubeconfig }: Bench): Helm => createHelm(process.env['HELM'] ?? 'helm', kubeconfig);
