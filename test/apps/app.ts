import type { Packages } from './packages.ts';
import type { Workplace } from './workplace.ts';

/** A third-party program. deploy/examples/apps has its manifest, under the same name. */
export interface App {
  packages: Packages;
  /** For a program that runs as an `App`: where its official image has each of the packages' files. */
  inImage?: Record<string, string>;
  /** Installs it into its databases, and starts it. It is never restarted. */
  start(place: Workplace): Promise<Work>;
}

/** Has the program store a record, and returns all records that it has. */
export type Work = (record: string) => Promise<string[]>;
