import type { AccessFact } from '../../members/auth/users.ts';
import type { Facts } from '../../members/facts/facts.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { Behind } from '../../reconciler/lag.ts';

/** What a server of MySQL says, as a fact. What changes while nothing happens is left out. Pure. */

export type MysqlSaid = Answer<ServerFact>;

export interface MysqlFacts extends Facts<MysqlSaid> {
  /** What the ConfigMap of the spec has for the server, if the spec names one; `null`: there is none, or no "my.cnf" in it. */
  settings?: Answer<string[] | null>;
}

/** A member of a group, as another one sees it. */
export interface Peer {
  name: string;
  isHeard: boolean;
  /** It has all data, and takes part. */
  isOnline: boolean;
  isPrimary: boolean;
}

export interface ServerFact {
  /** Of its data: MySQL's `server_uuid`. */
  id: string;
  version: string;
  /** In its group it is online, or getting there; or it is in none. */
  state: 'online' | 'recovering' | 'offline';
  /** It takes writes, by its own word. */
  isPrimary: boolean;
  /** Every member of its group takes writes. */
  isMultiPrimary: boolean;
  /** It is about to join its group, or to leave it. */
  isBusy: boolean;
  /** It has begun its group, and would begin another one when it joins it again. */
  isBeginning: boolean;
  /** The members of its group, itself included. It is the opinion of this server alone. */
  group: Peer[];
  /** The transactions that it has, where it is in no group. */
  has: string | null;
  /** In a group: the transactions that it has got, and has yet to apply. */
  behind?: Behind;
  /** Of who takes writes: which users and databases it was told to have. */
  access: AccessFact;
  /** It takes writes, and does not run the scheduled events yet that the primary before it ran. */
  areEventsLate: boolean;
  /** It has lately found its disk full. */
  lacksRoom?: true;
}

/** It hears more than half of its group. Else it answers reads with old data, and takes no writes, although it says otherwise. */
export const hasMajority = ({ group }: ServerFact): boolean =>
  group.filter(({ isHeard }) => isHeard).length * 2 > group.length;

/** It can go on: one of those that hear each other has all data. Whoever is alone in it has begun it, and is about to be online. */
export const isAlive = (said: ServerFact): boolean =>
  hasMajority(said) && (said.group.length === 1 || said.group.some(({ isOnline }) => isOnline));

export const isServing = (said: ServerFact): boolean => said.state === 'online' && hasMajority(said);
