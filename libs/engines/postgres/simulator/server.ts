import type { KubeObject } from '../../../kube/object.ts';
import type { AccessFact } from '../../../members/auth/users.ts';
import { configAnnotation } from '../../../members/objects/pod.ts';
import type { Disk, Process } from '../../../members/simulator/node.ts';
import type { Confirming } from '../facts.ts';
import { onlyTlsLine } from '../pod/files.ts';

/** One server of PostgreSQL in a simulated world: what it has, and whom it hears. */

/** What a server keeps on its volume. */
export interface Data {
  /** The numbers of the writes that it has, in order. */
  writes: number[];
  timeline: number;
  /** Where it left each timeline before. */
  left: Record<number, number>;
  isReplica: boolean;
  /** The member that it copies. */
  follows: string | null;
  /** It comes to that one with TLS alone. */
  isSecured: boolean;
  confirming: Confirming;
  access: AccessFact;
  /** Its next start gets the data of the primary. */
  isAnew: boolean;
  /** It gets all writes of a primary whose files it cannot read. */
  isGetting: boolean;
  /** By which major version it was written. */
  major: number;
}

export interface Server {
  process: Process;
  data: Data;
  /** Of this run. */
  id: string;
  /** It has yet to get the data of the primary. */
  isWaiting: boolean;
  isLinked: boolean;
  /** For how many ticks a write has waited. */
  awaitedTicks: number;
  /** `undefined` where nobody can tell. */
  tls: Hearing | undefined;
}

/** Whom a server hears. */
export interface Hearing {
  withTls: boolean;
  without: boolean;
}

/** As the process of this pod begins. */
export const hearingOf = ({ metadata, spec }: KubeObject & { spec?: { volumes?: object[] } }): Hearing => {
  const withTls = spec?.volumes?.some((volume) => 'secret' in volume) === true;
  return { withTls, without: !withTls || !isOnlyTls(metadata.annotations?.[configAnnotation] ?? '') };
};

export const isOnlyTls = (settings: string): boolean => settings.includes(onlyTlsLine);

export const dataOf = (disk: Disk): Data | undefined => disk['data'] as Data | undefined;
