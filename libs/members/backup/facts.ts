import type { Counts } from '../../reconciler/backup.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { CertificateFiles } from '../tls/certificates.ts';
import type { Failed, FillProgress, LogProgress, Progress, Taken } from './job.ts';
import type { BackupPlace } from './spec.ts';
import type { BackupNotes } from './state.ts';

export interface BackupFacts {
  namespace: string;
  name: string;
  /** `null`: it is gone. */
  resource: { uid: string; resourceVersion: string; notes: BackupNotes | null } | null;
  /** The kinds of cluster of which backups can be made. */
  kinds: string[];
  /** `null`: there is none. */
  cluster: Answer<ClusterFact | null>;
  /** Those of all attempts that are left. */
  pods: Answer<BackupPodFact[]>;
  /** What the pod says that runs; `null` where it does not say anything. */
  progress: Progress | null;
  /** The folders of backups that are to be restored; absent where none of them is in danger. */
  needed?: string[];
  /** That of Quorate itself. */
  image: string;
}

/** The pod that keeps the log of a cluster, see continuous.ts. */
export interface LogFact {
  pod: (BackupPodFact & { madeFor: string | null; ownerUid: string | null }) | null;
  /** `null` where it does not say anything. */
  said: LogProgress | null;
  /** That of Quorate itself. */
  image: string;
}

/** A pod that brings a backup into a new cluster, and how far it says that it is. */
export type LoaderFact = BackupPodFact & { progress?: FillProgress };

export interface ClusterFact {
  engine: string;
  kind: string;
  name: string;
  /** Empty where it is no resource of this Kubernetes, but only known by its hosts. */
  uid: string;
  /** Where its spec says that its backups are kept. */
  place: BackupPlace | null;
  /** Its spec says that nothing of it is to be touched. */
  isPaused?: true;
  /** The names of its members that are ready. */
  hosts: string[];
  /** With what clients come to them, where they speak TLS. */
  tls?: CertificateFiles;
  /** What has to be brought from the image of a member to copy it. */
  program?: BroughtProgram;
  /** With what the images of its members are pulled. */
  imagePullSecrets?: object[];
}

/** A program of another image. */
export interface BroughtProgram {
  name: string;
  image: string;
  /** See `programOf` of `Copying`. */
  variables?: object[];
}

export interface BackupPodFact {
  name: string;
  uid: string;
  deleting: boolean;
  phase: string;
  createdAtMs: number;
  ip: string | null;
  endedAtMs: number | null;
  taken: Taken | null;
  /** It has read a whole backup, and says so. */
  isVerified: boolean;
  /** It has read all that a cluster has: so much. */
  counts?: Counts;
  failed: Failed | null;
  /** What keeps it from running, in the words of Kubernetes. */
  trouble: string | null;
}
