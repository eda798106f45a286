import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import { Readable, Writable } from 'node:stream';
import type { ExecOptions, ExecSession } from '../runtime.ts';

/** What a command needs to join a running container. */
export interface Joinable {
  /** The host PID of the container's main process. */
  pid: number;
  environment: Record<string, string>;
  workingDirectory: string;
  /** It has a user namespace of its own. */
  isMapped: boolean;
}

/** The machine's command line that runs `command` inside a container's namespaces. */
export function joinCommand(container: Joinable, command: string[]): string[] {
  const user = container.isMapped ? ['--user', '--preserve-credentials'] : [];
  const moved =
    container.workingDirectory === '/'
      ? command
      : ['sh', '-c', 'cd "$0" && exec "$@"', container.workingDirectory, ...command];
  const namespaces = ['--mount', '--pid', '--uts', '--ipc'];
  return ['nsenter', '--target', String(container.pid), ...user, ...namespaces, '--', ...moved];
}

/**
 * Runs `command` in the container. `script` (util-linux) provides the TTY if one is requested; all output then goes to
 * stdout.
 */
export function startExec(container: Joinable, command: string[], options: ExecOptions): ExecSession {
  const joined = joinCommand(container, command);
  const [program = '', ...args] = options.tty
    ? ['script', '--quiet', '--return', '--flush', '--command', joined.map(quoted).join(' '), '/dev/null']
    : joined;
  // `script` and `nsenter` come from the host's PATH. No other variable is inherited.
  const env = { ...container.environment, PATH: `${container.environment['PATH']}:${process.env['PATH']}` };
  const child = spawn(program, args, {
    env: options.tty ? { TERM: 'xterm', SHELL: '/bin/sh', ...env } : env,
    stdio: [options.stdin || options.tty ? 'pipe' : 'ignore', 'pipe', 'pipe'],
    // In a process group of its own, so that ending it reaches the command behind `nsenter` as well.
    detached: true,
  });
  // The caller may still write after the command has exited. The exit code is enough.
  child.stdin?.on('error', () => {});
  return {
    stdin: child.stdin ?? new Writable({ write: (_chunk, _encoding, done) => done() }),
    stdout: child.stdout ?? Readable.from([]),
    stderr: child.stderr ?? Readable.from([]),
    exit: exitOf(child),
    kill: () => endGroup(child),
  };
}

/** Runs `command` in the container with a timeout; returns its exit code and output. */
export async function execOnce(
  container: Joinable,
  command: string[],
  timeoutMs: number,
): Promise<{ code: number; output: string }> {
  const session = startExec(container, command, { stdin: false, tty: false });
  let output = '';
  const collect = (chunk: Buffer) => {
    if (output.length < 1_000) output += chunk.toString('utf8');
  };
  session.stdout.on('data', collect);
  session.stderr.on('data', collect);
  const timer = setTimeout(session.kill, timeoutMs);
  const code = await session.exit;
  clearTimeout(timer);
  return { code, output: output.trim() };
}

function exitOf(child: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code, signal) =>
      resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal])),
    );
  });
}

function endGroup(child: ChildProcess): void {
  try {
    if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid, 'SIGKILL');
  } catch {
    // The group has already exited.
  }
}

function quoted(word: string): string {
  return `'${word.replaceAll("'", `'\\''`)}'`;
}
