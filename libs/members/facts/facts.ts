import type { OwnerReference } from '../../kube/object.ts';
import type { Answer } from '../../reconciler/contract.ts';
import type { BindingFact } from '../auth/binding.ts';
import type { PasswordFact } from '../auth/password.ts';
import type { UsersFact } from '../auth/users.ts';
import type { LoaderFact, LogFact } from '../backup/facts.ts';
import type { Outcome } from '../backup/last-outcome.ts';
import type { Origin } from '../backup/origin.ts';
import type { NotesFact } from '../state.ts';
import type { MemberTls } from '../tls/certificates.ts';
import type { IssuerRef } from '../tls/issuer.ts';

/** The facts of one cluster: what Kubernetes and the members themselves answered in one observation. */
export interface Facts<Said = unknown> {
  namespace: string;
  name: string;
  /** `null`: the API positively says that the resource does not exist. */
  resource: ResourceFact | null;
  pods: Answer<PodFact[]>;
  claims: Answer<ClaimFact[]>;
  services: Answer<ServiceFact[]>;
  budgets: Answer<ShapedFact<BudgetShape>[]>;
  /** Its password, where its database has one. */
  password?: Answer<PasswordFact | null>;
  /** The Secret that the spec names for the password, if it is missing or has no entry `password`. */
  missingSecret?: string;
  /** What the Secrets of its users have, where its spec asks for any. */
  users?: Answer<UsersFact>;
  /** What keeps its log, where its database has one. */
  log?: Answer<LogFact>;
  /** The pods that bring a backup into it, if it begins with one and its members begin empty. */
  loaders?: Answer<LoaderFact[]>;
  /** The Secret for applications; `null` where nobody can say what it should be. */
  binding?: Answer<BindingFact | null>;
  /** Its certificates, where it is asked to speak TLS. */
  certificates?: Answer<CertificatesFact>;
  /** The pods of another operator that this resource was for; only looked for until it is noted that its cluster has begun. */
  formerPods?: Answer<string[]>;
  /** What the member in each running pod answered, by its name. */
  members: Record<string, Said>;
  /** The nodes of its pods and local volumes, by name; `null` where there is none of that name. */
  nodes: Record<string, Answer<NodeFact | null>>;
  /** By the name of an unschedulable pod: the node of its local volume. */
  volumeNodes?: Record<string, string>;
  /** The latest Warning Event of pods that do not start and of PVCs that do not grow, by their uid. */
  warnings?: Record<string, string>;
}

export interface CertificatesFact {
  /** By the name of their Secret; `null` where there is none. */
  found: Record<string, CertificateFact | null>;
  /** The Secret of the cluster's own authority is there. */
  hasAuthority: boolean;
  /** Somebody else has made the Secret that is to have the cluster's own certificate. */
  isForeign?: true;
  /** What has become of the Certificate, where cert-manager has or had a part in it. */
  issuance?: IssuanceFact;
  /** The issuer has told nobody whom to trust. */
  lacksAuthority?: true;
}

/** The Certificate by which cert-manager is asked for one. `unserved`: it is not installed; `unread`: the API server does not tell. */
export type IssuanceFact = 'unserved' | 'unread' | 'absent' | AskedFact;

export interface AskedFact extends ShapedFact<object> {
  /** Why there is none yet, in cert-manager's words, and since when. */
  words: string;
  sinceMs: number;
}

/** What a certificate says of itself. */
export interface CertificateFact {
  own: PeriodFact;
  authority: PeriodFact;
  /** Names all certificates of authorities that lie beside it. */
  trusts: string;
  /** The DNS names and addresses that it is good for. */
  names: string[];
  /** Its subject, where an issuer has made that another one than the name of its Secret. */
  subject?: string;
}

/** From when until when something is valid. */
export interface PeriodFact {
  fromMs: number;
  untilMs: number;
}

export interface ResourceFact {
  uid: string;
  resourceVersion: string;
  createdAtMs: number;
  deleting: boolean;
  /** It is deleted with `--cascade=orphan`: Kubernetes is about to take its name off all that it owns. */
  orphaning: boolean;
  notes: NotesFact;
  /** Absent in decision records from before settings were noted, which replay without those steps. */
  tracksSettings?: true;
  /** The backup that it begins with, where it does not begin empty. */
  origin?: Origin | 'damaged';
  /** The backup that is to replace all that it has. */
  replacement?: Origin | 'damaged';
  /** What a person has accepted as lost for good, see `acceptLossAnnotation`. */
  acceptedLoss?: string;
  /** To the data of this version a person wants to go back. */
  backTo?: string;
  /** The member that a person wants replaced. */
  replace?: string;
  /** How the latest backup ended, and the latest proof that one can be restored. */
  lastBackup?: Outcome;
  lastDrill?: Outcome;
  /** Who issues its certificate, where that is not Quorate. */
  issuer?: IssuerRef;
}

/** Who owns an object, by its controlling owner reference. */
export interface OwnedFact {
  name: string;
  uid: string;
  /** The uid of the owning resource; `null` where nothing or something else owns it. */
  ownerUid: string | null;
  deleting: boolean;
  /** It has all the labels that Quorate has given it, as they were. */
  labelled: boolean;
  /** That of its member, where members are in groups. */
  group?: string;
}

export interface PodFact extends OwnedFact {
  resourceVersion: string;
  ip: string | null;
  /** Where it was put; `null` before that. */
  nodeName: string | null;
  phase: string;
  ready: boolean;
  /** It runs on since it was ready, and has not been since then. Whoever begins may take hours to be ready, and lacks this. */
  unreadySinceMs?: number;
  /** It has a node, and has not been ready since then, or since its container started again. */
  startingSinceMs?: number;
  /** The digest of a text of settings that its running server has refused, and why. */
  refusal?: { text: string; why: string };
  /** It was given its settings after its last crash. */
  hasOlderCrash?: true;
  /** The version it was made for, or was last changed to. */
  version: string;
  /** The image of its member, as it was asked for. */
  image: string;
  /** Its container has been started, once or more. */
  hasRun: boolean;
  /** Names the run of its container: every start of the process has another one. */
  containerId: string | null;
  /** The run that its version was changed in; while that lasts, its container has not been restarted yet. */
  changedFrom: string | null;
  claimName: string | null;
  /** What its label says that its member is, see roles.ts. */
  role?: string;
  /** What of the spec it was made for; `null` where that note was taken off. */
  madeFor: string | null;
  /** What of `spec.pod` it was made with; `null` where that note was taken off. */
  madeWith: MadeWith | null;
  /** The settings of its database, where it has any. */
  config?: string;
  /** Its member may still begin as a new one, see `MemberProcess`. */
  mayBegin?: true;
  /** What a program in it was told to do, see `commandAnnotation`. */
  command?: string;
  /** Its member waits to be told its zone. */
  awaitsZone?: true;
  /** How its member speaks TLS, if it does. */
  tls?: MemberTls;
  /** Why its container waits or ended, as the kubelet says. */
  trouble: string | null;
  /** The same for people, by cause and with its time. */
  hindrance: Hindrance | null;
  /** Kubernetes has refused to give it other resources while it runs. */
  hasFixedSize?: true;
  /** Before its member there runs what lets that begin with a backup. */
  restores?: true;
  /** Its container has a `preStop` hook. */
  hasPreStop?: true;
  /** By when it should have ended, if it is being deleted. */
  endsByMs: number | null;
}

export interface MadeWith {
  /** The digest of each part of the spec, by its path. */
  parts: Record<string, string>;
  /** The variables of its container that were asked for; before them it has so many of ours. */
  env: unknown[];
  ownVariables: number;
}

/** What keeps a pod from running well, in Kubernetes' own words. */
export interface Hindrance {
  reason: 'Unschedulable' | 'ImagePull' | 'ContainerFailing' | 'PodFailed' | 'ResizePending';
  words: string;
  /** It is unschedulable for want of a volume, as the scheduler says. */
  lacksVolume?: true;
  /** Its container has ended for want of room on a disk, as its last words say. */
  lacksRoom?: true;
  sinceMs: number;
  /** Its container runs again since then, and may have got over it. */
  runsSinceMs: number | null;
}

export interface ClaimFact extends OwnedFact {
  resourceVersion: string;
  phase: string;
  createdAtMs: number;
  /** `null`: the default one. */
  storageClass: string | null;
  /** How much was asked for, e.g. "10Gi". */
  size: string | null;
  /** Its volume is smaller than that. `words`: what its conditions say. */
  growing?: { capacity: string; words: string; sinceMs: number };
  /** It is a copy of a PVC that Quorate has seen, as Velero makes one. */
  isRestored?: true;
  /** Its uid is not noted on it yet, so a copy could not be told from it. */
  isUnseen?: true;
  madeFor: string | null;
  /**
   * What it says for the time when its cluster is deleted: how long it stays, as in the spec, and the notes. Absent on one that
   * Kubernetes deletes with the resource, as all were once.
   */
  afterDelete?: { keep: string; notes: NotesFact };
  /** Only while the cluster is among its owner references: the other ones. */
  otherOwners?: OwnerReference[];
  /** Until when it stays although no member needs it; `null`: until a person decides. */
  keepUntilMs?: number | null;
  /** When another cluster of the same name found its data there. */
  found?: string;
}

/** An object of which only a part matters. */
export interface ShapedFact<Shape = string> extends OwnedFact {
  /** What of it matters, in a form that can be compared with what is wanted. */
  shape: Shape;
}

export interface ServiceFact extends ShapedFact {
  /** The highest member number ever given, as the headless service says; absent where it says nothing of that. */
  lastNumber?: number;
  /** Absent on one for clients inside the Kubernetes cluster alone. */
  external?: ExternalFact;
}

/** How clients outside the Kubernetes cluster come to a service. */
export interface ExternalFact {
  type: string;
  /** Those that it has from us. */
  annotations: Record<string, string>;
  /** At each node. */
  nodePort?: number;
}

/** What of a budget matters to us. It has one of the two limits. */
export interface BudgetShape {
  minAvailable?: number | string;
  maxUnavailable?: number | string;
  selector: object;
}

export interface NodeFact {
  zone?: string;
  /** It is about to be drained, by a person or by an autoscaler. */
  cordoned?: true;
  /** A person has confirmed that it is shut down. */
  outOfService?: true;
  ready: boolean;
  /** Why it is not ready, in Kubernetes' own words. */
  words: string;
  sinceMs: number;
}

/** A pod whose containers have ended for good. */
export const isFinished = (pod: PodFact): boolean => pod.phase === 'Failed' || pod.phase === 'Succeeded';

/** Its process does not run. */
export const isDown = ({ phase, hindrance }: PodFact): boolean =>
  phase !== 'Running' || hindrance?.runsSinceMs === null;

/** Its version was changed, and Kubernetes still tells of the container of before: it is about to be not ready. */
export const isBeforeChange = ({
  changedFrom,
  containerId,
}: Pick<PodFact, 'changedFrom' | 'containerId'>): boolean =>
  changedFrom !== null && changedFrom === containerId;

/** Its member may still answer, but ends at any moment: no plan may count on it. */
export const isEnding = (pod: PodFact): boolean => pod.deleting || isBeforeChange(pod);

/** A claim that still keeps its data, and will. */
export const isKept = (claim: ClaimFact | undefined): boolean =>
  claim !== undefined && !claim.deleting && claim.phase !== 'Lost';
