import { isDeepStrictEqual } from 'node:util';
import type { AccessFact } from '../../members/auth/users.ts';
import type { Facts } from '../../members/facts/facts.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { Behind } from '../../reconciler/lag.ts';
import type { SlotSync } from './slots.ts';

/** What a server of PostgreSQL says, as a fact. What changes while nothing happens is left out. Pure. */

export type PostgresSaid = Answer<ServerFact>;
export type PostgresFacts = Facts<PostgresSaid>;

/** How far a server has the writes of all. */
export interface Position {
  /** Counts the promotions that led to it. */
  timeline: number;
  /** In bytes of the log, as 16 hexadecimal digits, so that texts can be compared. */
  bytes: string;
}

/** Who confirms writes: a client has its answer when so many of these have it on their disks. */
export interface Confirming {
  count: number;
  names: string[];
}

export interface ServerFact {
  /** Of this run of the process. */
  id: string;
  version: string;
  isPrimary: boolean;
  /** Of a replica: the member that it copies by its settings; `null` for none. */
  follows: string | null;
  /** Of a replica: it comes to that one with TLS alone, and only if their authority knows it. */
  isSecured: boolean;
  /** Of a replica: it hears whom it copies. */
  isLinked: boolean;
  /** Of a replica that copies nobody, and has replayed all that it has. */
  position: Position | null;
  /** Of a primary. */
  confirming: Confirming;
  /** Of a primary: the members that copy it. */
  copies: string[];
  /** Of a primary: those of them that replay its writes late, by their names. */
  behind?: Record<string, Behind>;
  /** Of a primary: a client has been waiting for seconds until a write is confirmed. */
  isAwaited: boolean;
  /** Of a primary: the users and databases that it was told to have. */
  access: AccessFact;
  /** Its pod is of an earlier release, and does not let Quorate's role in yet. Or a primary lacks that role. */
  lacksAccount?: true;
  /** Of a replica that does not stream: its volume has no room for another WAL segment. */
  lacksRoom?: true;
  /** Of a primary: the logical replication slots of users. */
  slots?: string[];
  /** Absent if it has no part in slot synchronization. */
  slotSync?: SlotSync;
  /** Settings that it takes with its next start only. */
  restartFor: string[];
  /** Of a primary that is to give its data to another major version: what is in the way. */
  obstacles?: string[];
  /** Of one that gets such data: so many tables it has yet to copy. */
  uncopied?: number;
}

/** Nobody is called so: whoever waits for its word confirms nothing. */
export const nobodyEver: Confirming = { count: 1, names: ['nobody'] };

/** Whether it may have all data: not the successor of another major version before it takes over, nor the one before it afterwards. */
export const hasAll = ({ isPrimary, uncopied, confirming }: ServerFact): boolean =>
  isPrimary && uncopied === undefined && !isDeepStrictEqual(confirming, nobodyEver);

/** Whether `one` has more than `other`. */
export const isAhead = (one: Position, other: Position): boolean =>
  one.timeline > other.timeline || (one.timeline === other.timeline && one.bytes > other.bytes);

/** Of what PostgreSQL calls a location, e.g. `1/6B374D8`. */
export const bytesOf = (location: string): string =>
  location
    .split('/')
    .map((part) => part.padStart(8, '0'))
    .join('')
    .toUpperCase();

/** The other way round. */
export const locationOf = (bytes: string): string => `${bytes.slice(0, 8)}/${bytes.slice(8)}`;

export const nobody: Confirming = { count: 0, names: [] };

/** Of `synchronous_standby_names`, as it is written here. What somebody else has written there says nothing. */
export function readConfirming(text: string): Confirming {
  const [, count, names = ''] = /^ANY (\d+) \((.*)\)$/.exec(text) ?? [];
  if (count === undefined) return nobody;
  return { count: Number(count), names: names.split(', ').map((name) => name.replaceAll('"', '')) };
}

export const formatConfirming = ({ count, names }: Confirming): string =>
  count === 0 ? '' : `ANY ${count} (${names.map((name) => `"${name}"`).join(', ')})`;
