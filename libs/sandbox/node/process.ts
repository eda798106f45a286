import { type ChildProcess, spawn } from 'node:child_process';
import { readlinkSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

/** How a container's process ended. `started: false` means that its command could not be run at all. */
export interface Exit {
  code: number;
  started: boolean;
}

/** One run of a container. */
export interface ContainerProcess {
  /** The host PID of the main process once it runs; `undefined` if bubblewrap failed first. */
  readonly pid: Promise<number | undefined>;
  /** Settles when every process of the container is gone and all its output has been handed on. */
  readonly exited: Promise<Exit>;
  /** Sends SIGTERM to the main process. */
  terminate(): Promise<void>;
  /** Ends the main process, and with it its whole PID namespace (SIGKILL). */
  kill(): Promise<void>;
}

/** Runs bubblewrap; `onOutput` gets what the container prints on both its streams. */
export function startProcess(
  bubblewrap: string,
  args: string[],
  environment: Record<string, string>,
  onOutput: (chunk: Buffer) => void,
): ContainerProcess {
  const child: ChildProcess = spawn(bubblewrap, args, {
    env: environment,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const main = Promise.withResolvers<number | undefined>();
  let exitCode: number | undefined;
  let ended = false;
  const statusLines = createInterface({ input: child.stdio[3] as Readable });
  statusLines.on('line', (line) => {
    const status = JSON.parse(line) as { 'child-pid'?: number; 'exit-code'?: number };
    if (status['child-pid'] !== undefined) main.resolve(status['child-pid']);
    if (status['exit-code'] !== undefined) exitCode = status['exit-code'];
  });
  child.stdout?.on('data', onOutput);
  child.stderr?.on('data', onOutput);

  const exited = new Promise<Exit>((resolve) => {
    child.on('error', (error) => onOutput(Buffer.from(`${error.message}\n`)));
    child.on('close', (code, signal) => {
      ended = true;
      main.resolve(undefined);
      // Bubblewrap reports an exit code only if it could run the command. Killing bubblewrap kills the container.
      if (exitCode !== undefined) resolve({ code: exitCode, started: true });
      else if (signal !== null) resolve({ code: 137, started: true });
      else resolve({ code: code ?? 128, started: false });
    });
  });

  /** Whether bubblewrap is still setting up the container. Joining it now would find it incomplete. */
  const isBeingCreated = (pid: number): boolean => {
    try {
      return readlinkSync(`/proc/${pid}/exe`) === bubblewrap;
    } catch {
      // The process has ended meanwhile.
      return false;
    }
  };
  const running = async (): Promise<number | undefined> => {
    const pid = await main.promise;
    while (pid !== undefined && isBeingCreated(pid)) await sleep(1);
    return pid;
  };
  const send = async (signal: 'SIGTERM' | 'SIGKILL'): Promise<void> => {
    const pid = await main.promise;
    if (pid === undefined || ended) return;
    try {
      // A command that has not started would miss SIGTERM.
      process.kill(pid, isBeingCreated(pid) ? 'SIGKILL' : signal);
    } catch {
      // The process has already exited.
    }
  };
  return { pid: running(), exited, terminate: () => send('SIGTERM'), kill: () => send('SIGKILL') };
}
