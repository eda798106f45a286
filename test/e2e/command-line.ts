import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { noHome } from '../support/command.ts';
import type { Stage } from './stage.ts';

const main = join(import.meta.dirname, '../../services/cli/main.ts');

/**
 * Runs `quorate` without a TTY and returns stdout. KUBECONFIG and NATS_URL point to the stage, if there is one. On
 * failure throws an error with `stderr` and the exit `code`.
 */
export async function quorate(stage: Stage | undefined, ...args: string[]): Promise<string> {
  const { KUBECONFIG, NATS_URL, ...rest } = process.env;
  const places = stage && { KUBECONFIG: stage.kubeconfigPath, NATS_URL: stage.operator.natsUrl };
  const { stdout } = await promisify(execFile)(process.execPath, [main, ...args], {
    env: { ...rest, HOME: noHome, ...places },
    maxBuffer: 64 << 20,
    timeout: 300_000,
  });
  return stdout;
}

/** The same on a machine that has a kubeconfig and nothing else. */
export async function fromLaptop(
  { kubeconfigPath, input = '' }: { kubeconfigPath: string; input?: string },
  ...args: string[]
): Promise<string> {
  const { NATS_URL, ...rest } = process.env;
  const env = { ...rest, KUBECONFIG: kubeconfigPath };
  const running = promisify(execFile)(process.execPath, [main, ...args], {
    env,
    maxBuffer: 64 << 20,
    timeout: 300_000,
  });
  running.child.stdin?.end(input);
  return (await running).stdout;
}
