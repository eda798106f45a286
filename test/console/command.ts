import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { promisify } from 'node:util';
import { bound, endChild, hasExited } from '../support/child.ts';
import { until } from '../support/wait.ts';
import { limitMs } from './browser.ts';

const cli = join(import.meta.dirname, '../../services/cli/main.ts');

/** A temporary folder. It is also the commands' HOME, so they find no default kubeconfig. */
export const folder = mkdtempSync(join(tmpdir(), 'quorate-console-'));
after(() => rmSync(folder, { recursive: true, force: true }));

type Settings = Record<string, string>;

const within = (settings: Settings) => ({
  cwd: folder,
  env: { PATH: process.env['PATH'], HOME: folder, ...settings },
});

/** What a command prints. */
export const quorate = async (args: string[], settings: Settings = {}): Promise<string> =>
  (await promisify(execFile)(process.execPath, [cli, ...args], within(settings))).stdout;

export interface Ui {
  /** As printed by the command. */
  address: string;
  /** Ends it as Ctrl-C does, and returns its exit code. */
  stop(): Promise<number | null>;
}

/** Runs `quorate ui` until it is stopped. */
export async function startUi(args: string[], settings: Settings): Promise<Ui> {
  const [program = '', ...rest] = [...bound, process.execPath, cli, 'ui', ...args];
  const child = spawn(program, rest, within(settings));
  let text = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      text += chunk;
    });
  const address = await until(
    'it says where the console is',
    () => {
      assert.ok(!hasExited(child), text);
      return /^The console is at (\S+)\n/m.exec(text)?.[1];
    },
    limitMs,
  );
  return {
    address,
    async stop() {
      await endChild(child, 'SIGINT');
      return child.exitCode;
    },
  };
}
