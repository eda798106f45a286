import type { OwnerReference } from '../../kube/object.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { InheritedMetadata } from '../../reconciler/inherited-metadata.ts';
import type { AdoptionFact } from '../adoption/facts.ts';
import type { BindingFact } from '../auth/binding.ts';
import type { InitSqlSourcesFact } from '../auth/init-sql-sources.ts';
import type { PasswordFact } from '../auth/password.ts';
import type { UserBindingsFact } from '../auth/user-bindings.ts';
import type { UsersFact } from '../auth/users.ts';
import type { ArchiverFact, BackupPodFact, LoaderFact } from '../backup/facts.ts';
import type { Outcome } from '../backup/last-outcome.ts';
import type { Origin } from '../backup/origin.ts';
import type { RecoveryFact } from '../backup/recovery/observe.ts';
import type { Replaced } from '../backup/replaced.ts';
import type { SnapshotsFact } from '../backup/snapshots/observe.ts';
import type { Disruptions } from '../gate/budget.ts';
import type { SourcePodFact } from '../source/facts.ts';
import type { IssuerRef } from '../spec/tls.ts';
import type { Commands } from '../state/commands.ts';
import type { Departure } from '../state/departure.ts';
import type { DiskState } from '../state/disks.ts';
import type { RolloutState } from '../state/rollout.ts';
import type { AskedStorage } from '../state/storage-marks.ts';
import type { StateFact } from '../state/stored.ts';
import type { MemberTls } from '../state/tls.ts';
import type { SourceFact } from '../tls/source.ts';
import type { Installation } from './installation.ts';
import type { TenantsFact } from './tenants.ts';

/** One observation of a cluster: the answers of Kubernetes and of the members. */
export interface Facts<MemberStatus = unknown> {
  namespace: string;
  name: string;
  /** `null` only if the API confirms that the resource does not exist. */
  resource: ResourceFact | null;
  pods: Answer<PodFact[]>;
  /** The data PVCs. */
  claims: Answer<PvcFact[]>;
  /** The PVCs of extra volumes, if there are any. */
  volumes?: VolumeFact[];
  services: Answer<ServiceFact[]>;
  /** Only if the cluster takes or restores VolumeSnapshots. */
  snapshots?: Answer<SnapshotsFact>;
  /** Only for a cluster that has backups, or asks for them. Absent in the records of earlier releases. */
  recovery?: Answer<RecoveryFact>;
  budgets: Answer<ShapedFact<PdbShape>[]>;
  /** Absent in the records of earlier releases. */
  installation?: Installation;
  /** Only if the cluster has or had one. `null` if it does not exist. */
  networkPolicy?: Answer<NetworkPolicyFact | null>;
  /** Its name. Absent if that is the cluster's name, which releases up to 0.5.0 gave it. */
  networkPolicyName?: string;
  /** With `networkPolicy.defaultClients`: the NetworkPolicies of others that restrict who reaches the members. */
  otherPolicies?: Answer<string[]>;
  /** Likewise, for the NetworkPolicy of an inert copy. */
  egressPolicy?: Answer<NetworkPolicyFact | null>;
  /** Only for databases with a password. */
  password?: Answer<PasswordFact | null>;
  /** The Secret that the spec names for the password, if it is missing or has no entry `password`. */
  missingSecret?: string;
  /** The copy of the password's Secret is missing or `outdated`, or is left `alone`. */
  passwordCopy?: 'outdated' | 'alone';
  /** The users' Secrets, if the spec has users. */
  users?: Answer<UsersFact>;
  /** `spec.users` has more users than one reconcile reads. */
  hasUnreadUsers?: true;
  /** The users whose password a member has just refused. */
  refusedUsers?: string[];
  /** Only if the spec has `initSqlFrom`. */
  initSqlSources?: InitSqlSourcesFact;
  /** Absent if the bindings of all users are current. */
  userBindings?: UserBindingsFact;
  /** The Users, Databases and Topics that name the cluster. */
  tenants?: Answer<TenantsFact>;
  /** The log archiver, if the database has one. */
  log?: Answer<ArchiverFact>;
  /** Only if the cluster follows or followed `spec.source`. */
  source?: Answer<SourcePodFact>;
  /** Only with `spec.source.adopt`, and not in a forecast. */
  adoption?: Answer<AdoptionFact>;
  /** The pods that find a new cluster's initial data, and Quorate's own image. Only if the spec may ask for that. */
  finders?: Answer<{
    pods: BackupPodFact[];
    image: string;
    /** Why the VolumeSnapshots of the newest backup cannot be restored. Read only if an older backup needs none. */
    snapshotsUnusable?: string;
  }>;
  /** The pods that run a logical restore. */
  loaders?: Answer<LoaderFact[]>;
  /** The connection Secret for applications. `null` if its content cannot be determined. */
  binding?: Answer<BindingFact | null>;
  /** Only if TLS is requested. */
  certificates?: Answer<CertificatesFact>;
  /** Pods that another operator created for this resource. Looked up only until bootstrap is recorded. */
  formerPods?: Answer<string[]>;
  /** Before the bootstrap: the names of retained PVCs that have lost their labels. */
  retained?: string[];
  /** Each running member's answer, by name. */
  members: Record<string, MemberStatus>;
  /** The members whose queries have begun to time out only a moment ago, see silence.ts. */
  slow?: string[];
  /** Those from which nothing has come back for several seconds. */
  unresponsive?: string[];
  /** By member that does not answer: whether its address did, see reachability.ts. No plan reads it. */
  reachability?: Record<string, Reachability>;
  /** By member: since when it has been seen cut off from its peers, see isolation.ts. */
  isolatedSinceMs?: Record<string, number>;
  /** The nodes of its pods and local volumes, by name. `null` if the node does not exist. */
  nodes: Record<string, Answer<NodeFact | null>>;
  /** By the name of an unschedulable pod: the node of its local volume. */
  volumeNodes?: Record<string, string>;
  /** For those of these pods whose volume is zonal: that zone. No node there takes pods. */
  volumeZones?: Record<string, string>;
  /** The latest Warning Event of pods that do not start and of PVCs that do not grow, by their uid. */
  warnings?: Record<string, string>;
}

export type Reachability = 'Reachable' | 'Unreachable';

export interface NetworkPolicyFact {
  uid?: string;
  ownerUid: string | null;
  /** The pods that also own the policy. Absent in the records of earlier releases. */
  ownerPodUids?: string[];
  madeFor: string | null;
  spec: unknown;
}

export interface CertificatesFact {
  /** By Secret name. `null` if there is none. */
  found: Record<string, CertificateFact | null>;
  /** The Secret of the cluster's own CA exists. */
  hasAuthority: boolean;
  /** The Secret for the cluster's certificate exists, but Quorate did not create it. */
  isForeign?: true;
  /** State of the cert-manager Certificate, if one is or was used. */
  issuance?: IssuanceFact;
  /** The issuer provided no CA certificate. */
  lacksAuthority?: true;
  /** The Secret that `spec.tls.secret` names. */
  source?: SourceFact;
}

/** The cert-manager Certificate. `unserved`: cert-manager is not installed. `unread`: the API request failed. */
export type IssuanceFact = 'unserved' | 'unread' | 'absent' | AskedFact;

export interface AskedFact extends ShapedFact<object> {
  /** cert-manager's reason why it is not issued yet. */
  words: string;
  sinceMs: number;
}

export interface CertificateFact {
  own: PeriodFact;
  authority: PeriodFact;
  /** Fingerprint of the CA certificates stored with it. */
  trusts: string;
  /** More than one CA is trusted. `authority` is the first. */
  hasOtherCa?: true;
  /** Subject alternative names: DNS names and IP addresses. */
  names: string[];
  /** Set if the issuer chose a subject other than the Secret's name. */
  subject?: string;
}

export interface PeriodFact {
  fromMs: number;
  untilMs: number;
}

export interface ResourceFact {
  uid: string;
  resourceVersion: string;
  createdAtMs: number;
  deleting: boolean;
  /** It is being deleted with `--cascade=orphan`, so Kubernetes is about to remove its owner references. */
  orphaning: boolean;
  notes: StateFact;
  /** @deprecated Settings are always tracked. */
  tracksSettings?: true;
  /** `null` until the members have worked. Absent in the records of earlier releases. */
  rollout?: RolloutState | null;
  disks?: DiskState;
  disruptions?: Disruptions;
  /** The cluster has never run as root. */
  isNonRoot?: true;
  /** The `spec.inheritedMetadata` that its objects have. */
  inherited?: InheritedMetadata;
  /** The backup that the cluster is bootstrapped from. */
  origin?: Origin | 'damaged';
  /** The backup for an in-place restore. */
  replacement?: Origin | 'damaged';
  /** What the last restore in place has set aside. */
  replaced?: Replaced;
  /** The restore that the user asked to undo. */
  undoRestore?: string;
  /** The text of `inertAnnotation`. */
  inert?: string;
  /** The permanent loss that the user accepted, see `acceptLossAnnotation`. */
  acceptedLoss?: string;
  /** The version to whose data the user requested a rollback. */
  backTo?: string;
  /** The member that the user asked to replace. */
  replace?: string;
  commands?: Commands;
  /** Outcomes of the latest backup and drill. */
  lastBackup?: Outcome;
  lastDrill?: Outcome;
  /** The certificate issuer, if it is not Quorate. */
  issuer?: IssuerRef;
}

/** Ownership, by controller owner reference. */
export interface OwnedFact {
  name: string;
  uid: string;
  /** The owning resource's uid. `null` if there is no owner, or one of another kind. */
  ownerUid: string | null;
  deleting: boolean;
  /** All of Quorate's labels are intact. */
  labelled: boolean;
  /** The member's group, if any. */
  group?: string;
}

export interface PodFact extends OwnedFact {
  resourceVersion: string;
  /** Absent in the records of earlier releases. */
  createdAtMs?: number;
  ip: string | null;
  /** When it got its network. Kubernetes reports that from 1.29 on. */
  ipSinceMs?: number;
  /** `null` until the pod is scheduled. */
  nodeName: string | null;
  phase: string;
  /** The database is ready. A sidecar may not be. */
  ready: boolean;
  /** When a running, previously ready pod became unready. Absent during startup, which can take hours. */
  unreadySinceMs?: number;
  /** Since when a scheduled pod has been starting: from scheduling, or from its container's last restart. */
  startingSinceMs?: number;
  /** The digest of a config that the running server rejected, and why. */
  refusal?: { text: string; why: string };
  /** Its last crash predates its current config. */
  hasOlderCrash?: true;
  /** The version that it was created with or last changed to. */
  version: string;
  /** The image as requested in the pod spec. */
  image: string;
  /** Its container has started at least once. */
  hasRun: boolean;
  /** When its node booted and found the container gone, as after a power loss. */
  nodeResetAtMs?: number;
  /** Changes with every container restart. */
  containerId: string | null;
  /** The container ID at the time of a version change. While it is still current, the container has not restarted. */
  changedFrom: string | null;
  claimName: string | null;
  /** The names of the extra volumes that it mounts. */
  volumes?: string[];
  /** It mounts the log volume only to move the log off it. */
  leavesLog?: true;
  /** The role that it has lost, until its sessions are ended. */
  departure?: Departure;
  /** Its switchover has begun, and has not ended. See departure/interrupted.ts. */
  isSwitchingOver?: true;
  /** From the role label, see objects/role-labels.ts. */
  role?: string;
  /** What of the spec it was created for. `null` if the annotation was removed. */
  madeFor: string | null;
  /** What of `spec.pod` it was created with. `null` if the annotation was removed. */
  madeWith: MadeWith | null;
  /** The database configuration, if any. */
  config?: string;
  /** The member may still bootstrap as a new one, see `MemberProcess`. */
  mayBegin?: true;
  /** The command given to the program in the pod, see `commandAnnotation`. */
  command?: string;
  /** The member is waiting for its zone. */
  awaitsZone?: true;
  /** Set if the member uses TLS. */
  tls?: MemberTls;
  /** The kubelet's reason for a waiting or terminated container. */
  trouble: string | null;
  /** The same problem for display, with cause and time. */
  hindrance: Problem | null;
  /** Kubernetes refused an in-place resize. */
  hasFixedSize?: true;
  /** It has an init container that restores a backup. */
  restores?: true;
  /** When the database's restore command started, while it runs. */
  restoringSinceMs?: number;
  /** It restores a backup, and a container has failed five times. */
  keepsCrashing?: true;
  /** For the member of an inert copy that needs egress for its backup, see inert/egress.ts. */
  download?: { isDone: boolean; isExempt: boolean };
  /** Its container has a `preStop` hook. */
  hasPreStop?: true;
  /** The memory limit of the member's container, if it has one. */
  memoryLimit?: string;
  /** Why a sidecar keeps the pod from being ready. */
  sidecarTrouble?: string;
  /** That sidecar. It is the exporter only if all others are ready. */
  sidecar?: { name: string; sinceMs: number; isFailing: boolean };
  /** When the last of its sidecars started. */
  sidecarsRunSinceMs?: number;
  /** Only with `provenAfterMs` in the rules. `sinceMs` is `null` while the container does not run. */
  run?: { sinceMs: number | null; restarts: number };
  /** See situations/serving-labels.ts. */
  hasServingLabel?: true;
  /** See departure/disconnect.ts. */
  isFenced?: true;
  /** The kubelet has not given the container its requested resources yet. */
  isResizing?: true;
  /** The deadline of a terminating pod. */
  endsByMs: number | null;
}

export interface MadeWith {
  /** The digest of each part of the spec, by its path. */
  parts: Record<string, string>;
  /** The requested environment variables, and how many of Quorate's own precede them. */
  env: unknown[];
  ownVariables: number;
  /** The requested variables of sidecars and init containers. */
  containers?: { name: string; env: unknown[] }[];
}

/** A pod problem, in Kubernetes' own words. */
export interface Problem {
  reason: 'Unschedulable' | 'ImagePull' | 'ContainerFailing' | 'PodFailed' | 'ResizePending';
  words: string;
  /** The scheduler reports a missing volume. */
  lacksVolume?: true;
  /** With `ImagePull`: the image is there, but its server has another version. The data is just as untouched. */
  hasWrongVersion?: true;
  /** Its only exit so far, with code 0. A server may restart itself, as after a clone. */
  isCleanRestart?: true;
  /** The termination message reports a full disk. */
  lacksRoom?: true;
  /** With `lacksRoom`: when the run began that has failed. */
  failedRunSinceMs?: number;
  /** The termination message reports a file that the member may not open. */
  lacksPermission?: true;
  /** The container was OOMKilled. */
  lacksMemory?: true;
  /** The member or its kubelet reports a failed volume, in these words. */
  diskError?: string;
  sinceMs: number;
  /** When the container started again. It may have recovered. */
  runsSinceMs: number | null;
}

export interface PvcFact extends OwnedFact {
  resourceVersion: string;
  phase: string;
  createdAtMs: number;
  /** `null` means the default StorageClass. */
  storageClass: string | null;
  /** The requested size, e.g. "10Gi". */
  size: string | null;
  /** The size and class of the last spec that it satisfied. Absent until Quorate has recorded them. */
  asked?: AskedStorage;
  /** When it was last expanded automatically. */
  grownAtMs?: number;
  /** The size of the volume, if it is larger than requested. */
  capacity?: string;
  /** The volume is smaller than requested. `words` is from the PVC's conditions. */
  growing?: { capacity: string; words: string; sinceMs: number };
  /** It is a copy of a PVC that Quorate has seen, as Velero makes one. */
  isRestored?: true;
  /** It was created for a cluster that has never run as root. */
  isNonRoot?: true;
  /** Its uid is not recorded on it yet, so a copy would be indistinguishable. */
  isUnseen?: true;
  madeFor: string | null;
  /**
   * What the PVC stores for after the cluster's deletion: the retention and the operator state. Absent on older PVCs,
   * which Kubernetes deletes with the resource.
   */
  afterDelete?: { keep: string; notes: StateFact; inert?: string };
  /** The other owner references, only while the cluster is an owner. */
  otherOwners?: OwnerReference[];
  /** Retention of an unused PVC. `null` means until a user decides. */
  keepUntilMs?: number | null;
  /** The VolumeSnapshot that Quorate made it from. */
  snapshot?: string;
  /** When a recreated cluster of the same name found its data on this PVC. */
  found?: string;
  /** The extra volumes that hold a part of this member's data. */
  needs?: string[];
  /** Those of them whose PVC is gone or going. The rest is then of no use to a member. */
  lacks?: string[];
  /** Only on the PVC of an extra volume. */
  member?: string;
  volume?: string;
}

export interface VolumeFact extends PvcFact {
  member: string;
  volume: string;
}

export interface ShapedFact<Shape = string> extends OwnedFact {
  /** The relevant fields, in a form that can be compared with the desired state. */
  shape: Shape;
}

export interface ServiceFact extends ShapedFact {
  /** Its cluster IPs. Absent on a headless Service. */
  ips?: string[];
  /** The highest ordinal ever assigned, if the headless Service records it. */
  lastNumber?: number;
  /** Absent on an internal Service. */
  external?: ExternalFact;
}

/** How external clients reach a Service. */
export interface ExternalFact {
  type: string;
  /** The annotations that Quorate set. */
  annotations: Record<string, string>;
  nodePort?: number;
}

/** The relevant fields of a PDB. It has one of the two limits. */
export interface PdbShape {
  minAvailable?: number | string;
  maxUnavailable?: number | string;
  selector: object;
}

export interface NodeFact {
  zone?: string;
  /** It is about to be drained, by a user or an autoscaler. */
  cordoned?: true;
  /** A user has confirmed that it is shut down. */
  outOfService?: true;
  ready: boolean;
  /** Why it is not ready, in Kubernetes' own words. */
  words: string;
  sinceMs: number;
}

/** A pod whose containers have ended for good. */
export const isFinished = (pod: PodFact): boolean => pod.phase === 'Failed' || pod.phase === 'Succeeded';

/** The database process is not running. */
export const isDown = ({ phase, hindrance }: PodFact): boolean =>
  phase !== 'Running' || (hindrance?.runsSinceMs === null && hindrance.reason !== 'ResizePending');

/**
 * The member has its data. Its pod terminates in time, is about to be created, or is less than a minute old and has shown no problem.
 * A cluster that only waits for such members is not `Blocked`: the user need not act yet, and the recovery options can lose data.
 */
export function isAboutToReturn(
  { pod, claim }: { pod?: PodFact | undefined; claim?: PvcFact | undefined },
  nowMs: number,
): boolean {
  if (!isKept(claim)) return false;
  if (!pod) return true;
  if (pod.hindrance) return false;
  const isRecent = (atMs: number): boolean => nowMs - atMs < 60_000;
  // A pod that is evicted from a lost node has been unready for minutes, and will not return.
  if (pod.deleting) return isRecent(pod.unreadySinceMs ?? nowMs) && (pod.endsByMs ?? 0) > nowMs;
  const isNew = pod.createdAtMs !== undefined && isRecent(pod.createdAtMs);
  return isNew && pod.unreadySinceMs === undefined && !isFinished(pod);
}

/** No scheduler has looked at it. With an unknown `schedulerName`, none ever marks it as Unschedulable. */
export const isUnscheduled = ({ nodeName, phase, hindrance }: PodFact): boolean =>
  nodeName === null && phase === 'Pending' && !hindrance;

/** The version was changed, but the status still describes the old container. The pod is about to become unready. */
export const isBeforeChange = ({
  changedFrom,
  containerId,
}: Pick<PodFact, 'changedFrom' | 'containerId'>): boolean =>
  changedFrom !== null && changedFrom === containerId;

/** The member may still respond, but can terminate at any moment. No plan may rely on it. */
export const isTerminating = (pod: PodFact): boolean => pod.deleting || isBeforeChange(pod);

/** A PVC that has its data and is not being deleted. */
export const isKept = (claim: PvcFact | undefined): boolean =>
  claim !== undefined && !claim.deleting && claim.phase !== 'Lost' && !claim.lacks;
