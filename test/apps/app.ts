import { setTimeout as sleep } from 'node:timers/promises';
import type { Packages } from './packages.ts';
import { Ended, type Workplace } from './workplace.ts';

/** A third-party program. deploy/examples/apps has its manifest, under the same name. */
export interface App {
  packages: Packages;
  /** For a program that runs as an `App`: where its official image has each of the packages' files. */
  inImage?: Record<string, string>;
  /** After the switchover, the primary's node loses power. So it runs alone, and under the node agent. */
  losesNode?: true;
  /** Installs it into its databases, and starts it. It is never restarted. */
  start(place: Workplace): Promise<Work>;
}

/** Has the program store a record, and returns all records that it has. */
export type Work = (record: string) => Promise<string[]>;

/** A request that meets a closed connection may fail, as in production. The program must not stay broken. */
export async function workAgain(work: Work, record: string, attempts = 10): Promise<string[]> {
  try {
    return await work(record);
  } catch (error) {
    if (attempts === 1 || error instanceof Ended) throw error;
    await sleep(1000);
    return workAgain(work, record, attempts - 1);
  }
}
