import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { QuorateError } from '../../libs/errors/catalogue.ts';

/** The parts of a run's folder. Only these are ever removed: the folder may be the user's own. */
export interface RunFolder {
  dir: string;
  logs: string;
  /** The servers' configs, which hold their passwords. Only the user may read them. */
  logins: string;
  nats: string;
  redis: string;
  sandbox: string;
  kubectlCache: string;
}

export function runFolder(dir: string): RunFolder {
  return {
    dir,
    logs: join(dir, 'logs'),
    logins: join(dir, 'logins'),
    nats: join(dir, 'nats'),
    redis: join(dir, 'redis'),
    sandbox: join(dir, 'sandbox'),
    kubectlCache: join(dir, 'kubectl-cache'),
  };
}

/** The lock file of a run: its endpoints and its process. */
export interface RunRecord {
  pid: number;
  /** The process's start time, which guards against PID reuse. */
  startTime: string;
  kubeconfigPath?: string;
  /** With the password. */
  natsUrl?: string;
}

const recordPath = (dir: string) => join(dir, 'up.json');

const markPath = (dir: string): string => join(dir, '.quorate-run');

const partsOf = ({ logs, logins, nats, redis, sandbox, kubectlCache }: RunFolder): string[] => [
  logs,
  logins,
  nats,
  redis,
  sandbox,
  kubectlCache,
];

/** Runs of 0.3.0 left no mark. They are known by the default name, or by their logs. */
function isOfRun({ dir, logs, redis }: RunFolder): boolean {
  const hasLogs = ['watcher.log', 'operator.log', 'sandbox.log'].some((name) => existsSync(join(logs, name)));
  return existsSync(markPath(dir)) || basename(dir) === '.quorate' || (hasLogs && existsSync(redis));
}

/**
 * Locks the folder and clears the previous run. Throws ALREADY_RUNNING if a live process holds it. Returns the unlock
 * function.
 */
export async function takeFolder(folder: RunFolder): Promise<() => Promise<void>> {
  await mkdir(folder.dir, { recursive: true });
  const path = recordPath(folder.dir);
  const holder = await readRun(folder.dir);
  if (holder !== undefined) {
    throw new QuorateError('ALREADY_RUNNING', `process ${holder.pid} holds ${folder.dir}`, {
      pid: holder.pid,
    });
  }
  const foreign =
    !isOfRun(folder) && partsOf(folder).find((part) => existsSync(part) && readdirSync(part).length > 0);
  if (foreign)
    throw new QuorateError(
      'CONFIG_INVALID',
      `${foreign} is not from an earlier run, and would be deleted: choose another --dir`,
    );
  await writeFile(markPath(folder.dir), '');
  // The holder is dead. If two processes get here at once, `wx` admits one.
  await rm(path, { force: true });
  try {
    await writeFile(path, record({ pid: process.pid, startTime: startTimeOf(process.pid) ?? '' }), {
      flag: 'wx',
    });
  } catch (error) {
    throw new QuorateError('ALREADY_RUNNING', `another process just took ${folder.dir}`, {}, error);
  }
  for (const part of partsOf(folder)) {
    await rm(part, { recursive: true, force: true });
  }
  await mkdir(folder.logs, { recursive: true });
  await mkdir(folder.logins, { mode: 0o700 });
  await mkdir(folder.redis, { recursive: true });
  return () => rm(path, { force: true });
}

/** Records the run's endpoints in its locked folder. */
export async function describeRun(
  dir: string,
  reach: Pick<RunRecord, 'kubeconfigPath' | 'natsUrl'>,
): Promise<void> {
  const whole = `${recordPath(dir)}.${process.pid}`;
  await writeFile(whole, record({ pid: process.pid, startTime: startTimeOf(process.pid) ?? '', ...reach }), {
    mode: 0o600,
  });
  await rename(whole, recordPath(dir));
}

/** `undefined` if nothing runs in the folder. */
export async function readRun(dir: string): Promise<RunRecord | undefined> {
  let run: RunRecord;
  try {
    run = JSON.parse(await readFile(recordPath(dir), 'utf8')) as RunRecord;
  } catch {
    // Missing, or truncated because its writer was killed.
    return undefined;
  }
  return startTimeOf(run.pid) === run.startTime ? run : undefined;
}

const record = (run: RunRecord) => `${JSON.stringify(run)}\n`;

/** Field 22 of proc_pid_stat(5), counted behind the command's name, which may contain anything. */
function startTimeOf(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19];
  } catch {
    // No such process.
    return undefined;
  }
}
