import {
  type AccessFact,
  configAnnotation,
  type Disk,
  type KubeObject,
  type Process,
} from '../../../sdk/internal/engine.ts';
import type { SyncStandbys } from '../facts.ts';
import { onlyTlsLine } from '../pod/files.ts';
import type { SlotSync } from '../slots.ts';
import type { Settings } from './settings.ts';

/** The state of one simulated PostgreSQL server. */

/** Persisted on the volume. */
export interface Data {
  /** Write IDs, in order. */
  writes: number[];
  timeline: number;
  /** The switch point of each earlier timeline. */
  left: Record<number, number>;
  isReplica: boolean;
  /** Is the designated primary of a standby: it has replicas, and takes no writes. */
  isDesignated?: boolean;
  /** The upstream member. */
  follows: string | null;
  /** Replication requires TLS. */
  isSecured: boolean;
  confirming: SyncStandbys;
  access: AccessFact;
  setups?: Record<string, string> | undefined;
  /** From the real server or from a test. The simulator syncs no further logical slot. */
  slotSync?: SlotSync | undefined;
  /** The users' logical slots that it has as a primary. */
  slots?: string[] | undefined;
  /** A user's subscription. */
  subscription?: 'enabled' | 'paused' | undefined;
  locale?: string | undefined;
  /** Resyncs from the primary at the next start. */
  isRecloning: boolean;
  /** Is a logical subscriber in a major upgrade. */
  isGetting: boolean;
  /** The major version of the data directory. */
  major: number;
}

export interface Server {
  process: Process;
  data: Data;
  /** Changes at each restart. */
  id: string;
  settings: Settings;
  /** Has yet to clone the primary. */
  isWaiting: boolean;
  isLinked: boolean;
  /** How long a commit has been blocked. */
  awaitedTicks: number;
  /** `undefined` if unknown. */
  tls: AcceptedConnections | undefined;
}

/** Which connections a server accepts. */
export interface AcceptedConnections {
  withTls: boolean;
  without: boolean;
}

/** At process start. */
export const acceptedConnectionsOf = ({
  metadata,
  spec,
}: KubeObject & { spec?: { volumes?: object[] } }): AcceptedConnections => {
  const withTls = spec?.volumes?.some((volume) => 'secret' in volume) === true;
  return { withTls, without: !withTls || !isOnlyTls(metadata.annotations?.[configAnnotation] ?? '') };
};

export const isOnlyTls = (settings: string): boolean => settings.includes(onlyTlsLine);

export const dataOf = (disk: Disk): Data | undefined => disk['data'] as Data | undefined;
