import type { BackupPodFact, ClusterFact } from '../../../members/backup/facts.ts';
import type { PartialJob } from '../../../members/backup/partial/job.ts';
import type { Answer, Reason } from '../../../reconciler/contract.ts';
import type { PartialState, Run } from './state.ts';

/** The recorded input of a plan for a Restore with `spec.database` or `spec.listDrops`. */
export interface PartialFacts {
  namespace: string;
  resource: {
    name: string;
    uid: string;
    resourceVersion: string;
    generation: number;
    createdAtMs: number;
    isDeleting: boolean;
    finalizers: string[];
    state: PartialState;
  };
  /** `null` if the spec is invalid, and nothing has begun. */
  partial: Answer<Work | Delegation | null>;
}

/** What the cluster's owner allows a namespace. */
export interface Allowance {
  prefix: string;
  extensions: string[];
  maxRestores: number;
}

/** For a Restore in the cluster's own namespace. */
export interface Work {
  /** `null` if the kind is unknown, as for a Backup that does not exist. */
  kind: string | null;
  /** The kinds that have partial restores. */
  kinds: string[];
  /** `null` if it does not exist, or if nothing is left to do. */
  target: Target | null;
  /** Set for a delegate. `allowance` is `null` once the namespace may no longer restore. */
  requester?: { namespace: string; name: string; isGone: boolean; allowance: Allowance | null };
  /** Only before the start: the source cluster's latest Backup, and the cluster of the Backup that the spec names. */
  latest?: string;
  backupOf?: { kind: string; name: string };
  /** The Restore that recovers the scratch cluster. */
  recovery: Recovery | null;
  /** While there is none: its name and its `cluster.spec`. Absent while all the names of a tenant are taken. */
  vacancy?: { name: string; spec: object };
  scratch: ClusterFact | null;
  pods: BackupPodFact[];
  /** What the pod of the present attempt says. */
  activity?: string;
  /** Quorate's own image. */
  image: string;
}

export interface Target {
  members: ClusterFact;
  isAvailable: boolean;
  /** It replicates from `spec.source`, and takes no writes. */
  isFollowing: boolean;
  hasArchive: boolean;
  volume?: PartialJob['volume'];
}

export interface Recovery {
  name: string;
  uid: string;
  isDeleting: boolean;
  isComplete: boolean;
  failure?: { reason: Reason; message: string };
  activity?: string;
}

/** For a tenant's Restore, in its own namespace. */
export interface Delegation {
  /** `null` if the cluster does not exist, or does not allow it. A tenant cannot tell which. */
  allowance: Allowance | null;
  /** The namespace's other delegates that are at work. */
  running: number;
  /** The earliest time that the cluster's status offers for PITR. */
  pitrSince?: string;
  delegate: {
    uid: string;
    generation: number;
    run: Run | null;
    undo: boolean;
    keepReplaced: unknown;
    /** Its condition Complete, while it is at work. */
    progress?: { reason: Reason; message: string };
  } | null;
}
