import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { bound, endChild, hasExited } from '../../support/child.ts';
import { type HookOptions, hookVariable } from '../hook/hook.ts';

/** A worker that is not restarted automatically. */
export interface WorkerProcess {
  readonly name: string;
  readonly isRunning: boolean;
  /** Whether it exited without a signal, which no worker should. */
  readonly hasFailed: boolean;
  start(clockSkewMs?: number): void;
  signal(signal: NodeJS.Signals): void;
  /** Stops it, gracefully by default, and waits for the exit. */
  stop(signal?: NodeJS.Signals): Promise<void>;
}

/** Defines a worker that runs with a hook (see `../hook/hook.ts`). It does not run yet. */
export function defineWorker(options: {
  name: string;
  environment: Record<string, string | undefined>;
  logPath: string;
  hook: Pick<HookOptions, 'folder' | 'tunnelPort'>;
}): WorkerProcess {
  const { name, environment, logPath, hook } = options;
  let child: ChildProcess | undefined;
  let failed = false;
  return {
    name,
    get isRunning() {
      return child !== undefined && !hasExited(child);
    },
    get hasFailed() {
      return failed;
    },
    start(clockSkewMs = 0) {
      const given: HookOptions = { ...hook, worker: name, clockSkewMs };
      const started = spawnWorker({ ...environment, [hookVariable]: JSON.stringify(given) }, logPath);
      started.once('exit', (code) => {
        failed ||= code !== null && code !== 0;
      });
      child = started;
    },
    signal(signal) {
      child?.kill(signal);
    },
    stop: (signal = 'SIGTERM') => endChild(child, signal),
  };
}

const hookPath = join(import.meta.dirname, '../hook/hook.ts');

function spawnWorker(environment: Record<string, string | undefined>, logPath: string): ChildProcess {
  const [program = '', ...parameters] = [
    ...[...bound, process.execPath],
    ...['--import', hookPath, 'services/worker/main.ts'],
  ];
  const log = openSync(logPath, 'a');
  try {
    // Its own process group, so that Ctrl-C reaches only the runner.
    return spawn(program, parameters, { env: environment, stdio: ['ignore', log, log], detached: true });
  } finally {
    // The child has its own copy.
    closeSync(log);
  }
}
