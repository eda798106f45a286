import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { messageOf, QuorateError } from '../../../libs/errors/catalogue.ts';
import { lastLogLine } from './last-log-line.ts';

/** One process to start and to keep running. */
export interface ProcessDefinition {
  name: string;
  command: readonly [string, ...string[]];
  environment: Record<string, string | undefined>;
  /** Receives stderr, and stdout unless `ready` reads it. */
  logPath: string;
  /** Opens an IPC channel, by which a Node child notices that its parent has exited. */
  ipc?: boolean;
  /** Resolves once the process is usable. `ended` is aborted if it no longer can be. */
  ready?: (child: ChildProcess, ended: AbortSignal) => Promise<void>;
  readsStdout?: boolean;
}

/** A process that is restarted with backoff whenever it exits unexpectedly. */
export interface ManagedProcess {
  readonly name: string;
  readonly logPath: string;
  /** `undefined` while it is not running. */
  readonly pid: number | undefined;
  /** Starts it if needed, and waits until it is ready. Throws PROCESS_FAILED if it exits first. */
  start(): Promise<void>;
  /** SIGTERM, then SIGKILL to it and its children after `stopTimeoutMs`. It stays stopped. */
  stop(): Promise<void>;
  restart(): Promise<void>;
  /** Only sends the signal. If the process exits, it is restarted. */
  kill(signal: NodeJS.Signals): void;
}

export type ProcessReport = (line: string) => void;

const stopTimeoutMs = 8_000;
const shortestBackoffMs = 250;
const longestBackoffMs = 10_000;
/** After this uptime, the restart backoff is reset. */
const stableAfterMs = 20_000;

export function manageProcess(definition: ProcessDefinition, report: ProcessReport): ManagedProcess {
  const { name, logPath } = definition;
  let child: ChildProcess | undefined;
  let wanted = false;
  let backoffMs = shortestBackoffMs;
  let nextStart: NodeJS.Timeout | undefined;

  async function launch(): Promise<void> {
    const launched = spawnDetached(definition);
    child = launched;
    const startedMs = performance.now();
    const ended = new AbortController();
    let isReady = false;
    const onEnd = (how: string, byItself: boolean) => {
      if (ended.signal.aborted) return;
      ended.abort();
      if (child === launched) child = undefined;
      if (performance.now() - startedMs > stableAfterMs) backoffMs = shortestBackoffMs;
      if (wanted && isReady) startAgain(how, byItself);
    };
    launched.once('error', (error) => onEnd(messageOf(error), false));
    launched.once('exit', (code, signal) => onEnd(signal ?? `exit code ${code}`, signal === null));
    try {
      await definition.ready?.(launched, ended.signal);
      isReady = true;
    } catch (error) {
      if (!ended.signal.aborted) await end(launched);
      const reason = (await lastLogLine(logPath)) ?? messageOf(error);
      throw new QuorateError('PROCESS_FAILED', `${name}: ${reason}`, { log: logPath });
    }
  }

  function startAgain(how: string, byItself: boolean): void {
    const delayMs = backoffMs;
    backoffMs = Math.min(backoffMs * 2, longestBackoffMs);
    nextStart = setTimeout(() => {
      launch().catch((error: unknown) => {
        if (wanted) startAgain(messageOf(error), false);
      });
    }, delayMs);
    void tell(how, byItself, delayMs);
  }

  async function tell(how: string, byItself: boolean, delayMs: number): Promise<void> {
    // A killed process has not logged a reason.
    const words = byItself ? await lastLogLine(logPath) : undefined;
    report(
      `${name} exited (${words === undefined ? how : `${how}: ${words}`}); restarting it in ${delayMs / 1000} s`,
    );
  }

  async function stop(): Promise<void> {
    wanted = false;
    clearTimeout(nextStart);
    if (child !== undefined) await end(child);
  }

  async function start(): Promise<void> {
    if (wanted) return;
    wanted = true;
    try {
      await launch();
    } catch (error) {
      wanted = false;
      throw error;
    }
  }

  return {
    name,
    logPath,
    get pid() {
      return child?.pid;
    },
    start,
    stop,
    async restart() {
      await stop();
      await start();
    },
    kill(signal) {
      child?.kill(signal);
    },
  };
}

/**
 * Uses a new process group, so that Ctrl-C reaches only the parent, which controls the shutdown order. The child still
 * exits with the parent, through the IPC channel or a parent-death signal.
 */
function spawnDetached(definition: ProcessDefinition): ChildProcess {
  const [program, ...parameters] = definition.command;
  const log = openSync(definition.logPath, 'a');
  try {
    return spawn(program, parameters, {
      detached: true,
      env: definition.environment,
      stdio: [
        'ignore',
        definition.readsStdout ? 'pipe' : log,
        log,
        ...(definition.ipc ? ['ipc' as const] : []),
      ],
    });
  } finally {
    // The child has its own copy.
    closeSync(log);
  }
}

/** Stops the process gracefully, and kills its group after a timeout. */
async function end(child: ChildProcess): Promise<void> {
  const { pid } = child;
  if (pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const exited = new Promise((resolve) => child.once('exit', resolve));
  // A stopped process cannot handle SIGTERM.
  child.kill('SIGCONT');
  child.kill('SIGTERM');
  const force = setTimeout(() => {
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      // The group has just exited.
    }
  }, stopTimeoutMs);
  await exited;
  clearTimeout(force);
}
