import type { BackupDriver, Counts } from '../../reconciler/backup.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { BackupDestination, BackupMethod } from '../spec/backup.ts';
import type { CertificateFiles } from '../state/tls.ts';
import type { GaveWay } from './hold.ts';
import type { Inherited } from './inherited.ts';
import type {
  BackupJob,
  Failed,
  FillProgress,
  Found,
  LogProgress,
  Progress,
  RestoreNeeds,
  Taken,
  Upkeep,
} from './job.ts';
import type { PartialReport } from './partial/job.ts';
import type { SnapshotVolume } from './snapshots/names.ts';
import type { SnapshotFact, SnapshotRecord } from './snapshots/objects.ts';
import type { StoredBackup } from './state.ts';
import type { ClusterTraits } from './traits.ts';

export interface BackupFacts {
  namespace: string;
  name: string;
  /** `null` if the resource no longer exists. */
  resource: { uid: string; resourceVersion: string; notes: StoredBackup | null } | null;
  /** The cluster kinds that support backups. */
  kinds: string[];
  /** `null` if the cluster does not exist. */
  cluster: Answer<ClusterFact | null>;
  /** The remaining pods of all attempts. */
  pods: Answer<BackupPodFact[]>;
  /** `null` if the pod reports nothing. */
  progress: Progress | null;
  /** Directories of backups awaiting restore. Absent if retention threatens none. */
  needed?: string[];
  /** Set while the pod waits for VolumeSnapshots. */
  snapshotting?: Answer<SnapshottingFact>;
  /** Why the backup cannot be of the type snapshot, and the remedy. */
  snapshotRefusal?: string;
  /** See controllers/backup/label.ts. */
  lacksLabel?: true;
  /** Quorate's own image. */
  image: string;
}

export interface SnapshottingFact {
  found: SnapshotFact[];
  /** The member that the pod has prepared, with the PVCs to take. `null` once it is released or gone. */
  source: { claims: { volume: SnapshotVolume; name: string }[]; record: SnapshotRecord } | null;
  /** The pod's annotation. */
  reported: string | null;
}

/** The log archiver pod, see archiving.ts. */
export interface ArchiverFact {
  pod:
    | (BackupPodFact & { madeFor: string | null; ownerUid: string | null; env?: object[]; primary?: string })
    | null;
  /** `null` if the pod reports nothing. */
  said: LogProgress | null;
  /** Quorate's own image. */
  image: string;
}

/** A pod that runs a logical restore, and its progress. */
export type LoaderFact = BackupPodFact & { progress?: FillProgress };

export interface ClusterFact {
  engine: string;
  kind: string;
  name: string;
  /** Empty for an external cluster known only by its hosts. */
  uid: string;
  /** The backup destination in its spec. */
  place: BackupDestination | null;
  /** Absent if its spec has the defaults. */
  method?: BackupMethod;
  /** Absent in the records of earlier releases. Without a schedule it has no `keep`. */
  upkeep?: Upkeep;
  /** Only for a Backup. Absent in the records of earlier releases. */
  traits?: ClusterTraits;
  /** Its version has only backups of the type `dump`. */
  hasOnlyDumps?: true;
  /** Its reconciliation is paused. */
  isPaused?: true;
  /** The names of its members that are ready. */
  hosts: string[];
  /** Absent in the records of earlier releases. */
  addresses?: BackupJob['addresses'];
  /** The client TLS files, if the members use TLS. */
  tls?: CertificateFiles;
  /** The binary that the backup needs from a member's image. */
  program?: CopiedProgram;
  /** The PVCs of the ready members, newest first, if the backup reads one. */
  volumes?: MemberVolume[];
  /** The backup takes a member out of service, and members are still joining or leaving. */
  awaitsMembers?: true;
  /** When its condition `Ready` became true, or `null`. Absent in the records of earlier releases. */
  readySinceMs?: number | null;
  /** The last time that a backup had to give way to it. */
  gaveWay?: GaveWay;
  imagePullSecrets?: object[];
  inherited?: Inherited;
}

export interface MemberVolume {
  host: string;
  claim: string;
  node: string;
  /** The owner of the files, unless `spec.pod` names another. */
  uid: number;
}

/** A program of another image. */
export interface CopiedProgram {
  name: string;
  image: string;
  /** See `programOf` of `Copying`. */
  variables?: object[];
  /** These are copied in its place. */
  tools?: BackupDriver['tools'];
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
  /** It has verified a whole backup. */
  isVerified: boolean;
  /** What a restore of that backup needs. */
  needs?: RestoreNeeds;
  /** The counts from reading all of a cluster's data. */
  counts?: Counts;
  /** What a comparison has found equal, and what it has left out. */
  checked?: string | undefined;
  /** The target time that it has chosen for a drill. */
  at?: string;
  /** The newest backup at a destination. */
  found?: Found;
  /** What a pod of a partial restore has done. */
  partial?: PartialReport;
  failed: Failed | null;
  /** Why it is not running, as Kubernetes reports it. */
  trouble: string | null;
  /** It runs, but fails its readiness probe, or its node is lost. */
  isUnready?: true;
  /** No scheduler has looked at it. */
  isUnscheduled?: true;
  /** Set for a pod that keeps running, if it does not answer either. */
  isOnLostNode?: true;
  /** The digest of the spec that it was made from, if it records one. */
  madeFor?: string | null;
}
