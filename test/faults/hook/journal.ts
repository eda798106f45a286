import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The files through which the runner and the worker hooks communicate. I/O is synchronous, so an entry survives if the
 * worker is killed right after.
 */

/** A journal line: a write is about to be sent, got a response, or its process was struck. */
export type Entry =
  | { is: 'sent'; write: string; worker: string }
  | { is: 'answered'; number: number; answer: string; worker: string }
  | { is: 'struck'; number: number; worker: string };

/** The fault to inject at a write, counted from 1 since the start of the journal. */
export interface Strike {
  nth: number;
  /** Only writes whose description contains this are counted. */
  of?: string | undefined;
  /** Before the request is sent, or after the response arrives but before the worker sees it. */
  moment: 'before' | 'after';
  do: 'kill' | 'stop';
}

const journalPath = (folder: string) => join(folder, 'journal');
const strikePath = (folder: string) => join(folder, 'strike');
const spentPath = (folder: string) => join(folder, 'spent');

export function beginJournal(folder: string, strike: Strike | undefined): void {
  rmSync(strikePath(folder), { force: true });
  writeFileSync(journalPath(folder), '');
  rmSync(spentPath(folder), { force: true });
  if (strike) writeFileSync(strikePath(folder), JSON.stringify(strike));
}

/** True for the first caller only: a strike either hits one worker or is cancelled by the runner. */
export function spendStrike(folder: string): boolean {
  try {
    writeFileSync(spentPath(folder), '', { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}

export function note(folder: string, entry: Entry): void {
  appendFileSync(journalPath(folder), `${JSON.stringify(entry)}\n`);
}

export function readJournal(folder: string): Entry[] {
  const lines = readFileSync(journalPath(folder), 'utf8').split('\n');
  return lines.slice(0, -1).map((line) => JSON.parse(line) as Entry);
}

export function readStrike(folder: string): Strike | undefined {
  try {
    return JSON.parse(readFileSync(strikePath(folder), 'utf8')) as Strike;
  } catch {
    // There is none.
    return undefined;
  }
}

/** The number, from 1, of the last write that was sent: among all, and among those that the strike counts. */
export function countWrites(entries: readonly Entry[], of: string | undefined) {
  const sent = entries.filter((entry) => entry.is === 'sent');
  const counted = of === undefined ? sent : sent.filter(({ write }) => write.includes(of));
  return { all: sent.length, counted: counted.length };
}
