import type { AccessFact } from '../../../members/auth/users.ts';
import type { Disk, Process } from '../../../members/simulator/node.ts';

/** What a server and its group are in the likeness of MySQL. */

/** What a server keeps on its volume. */
export interface Data {
  id: string;
  /** The numbers of the writes that it has. */
  writes: number[];
  /** The newest version that has run on it. */
  version: string;
  access: AccessFact;
}

export interface Group {
  /** By name, in the order in which they joined, with the number of ticks that each was not heard for. */
  silentTicks: Map<string, number>;
  primary: string;
  /** Every member takes writes. Those of `primary` stand for all. */
  isMultiPrimary?: boolean;
}

export interface Server {
  process: Process;
  data: Data;
  group: Group | undefined;
  /** What it has got of its group, and not on its disk yet. */
  received: number[];
  /** For so many ticks it is getting its data. */
  recovering: number;
}

export const dataOf = (disk: Disk): Data | undefined => disk['data'] as Data | undefined;

export const versionOf = ({ image }: Process): string => image.split(':').at(-1) ?? '';

/** As MySQL writes it. */
export const setOf = (writes: number[]): string =>
  writes.length === 0 ? '' : `group:${writes.toSorted((a, b) => a - b).join(':')}`;
