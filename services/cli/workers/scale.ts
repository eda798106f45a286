import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { wait } from '../../../libs/service/backoff.ts';

/** `quorate workers --scale` leaves a number in the folder of a run, where `quorate up` looks for it. */

const mostWorkers = 64;
const lookEveryMs = 500;

/** It names the run's process, so that a later run ignores it. */
const pathOf = (dir: string): string => join(dir, 'workers.json');

const isCount = (count: unknown): count is number =>
  Number.isInteger(count) && Number(count) >= 1 && Number(count) <= mostWorkers;

export function parseWorkerCount(text: string): number {
  if (!isCount(Number(text))) throw new InvalidArgumentError(`Use a number from 1 to ${mostWorkers}.`);
  return Number(text);
}

export async function requestWorkers(dir: string, pid: number, count: number): Promise<void> {
  const whole = `${pathOf(dir)}.${process.pid}`;
  await writeFile(whole, `${JSON.stringify({ pid, count })}\n`);
  await rename(whole, pathOf(dir));
}

/** Yields each new number that is requested of this process, until the signal is aborted. */
export async function* requestedWorkers(dir: string, signal: AbortSignal): AsyncGenerator<number> {
  for (let last: number | undefined; !signal.aborted; await wait(lookEveryMs, signal)) {
    const { pid, count } = await readFile(pathOf(dir), 'utf8')
      .then((text) => Object(JSON.parse(text)))
      .catch(() => ({}));
    if (pid !== process.pid || !isCount(count) || count === last) continue;
    last = count;
    yield count;
  }
}
