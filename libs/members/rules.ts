import type { z } from 'zod';
import type { ReplicationLink, ResourceDefinition } from '../reconciler/contract.ts';
import type { Effect, StepDeclarations } from '../reconciler/step.ts';
import type { BindingDialect } from './auth/binding.ts';
import type { Database, User } from './auth/users.ts';
import type { PodFact } from './facts/facts.ts';
import type { HealthReport, Observation } from './health/report.ts';
import type { InertRules } from './inert/parts.ts';
import type { Inert } from './inert/spec.ts';
import type { MetricsSource } from './monitoring/source.ts';
import type { Cluster, ClusterName } from './names.ts';
import type { ExtraEndpoints } from './network/extra-endpoints.ts';
import type { PvcSpec } from './objects/made-with.ts';
import type { VersionCheck } from './objects/version-check.ts';
import type { SourceCompanion } from './source/job.ts';
import type { SourceTask } from './source/pod.ts';
import type { ClusterBackup } from './spec/backup.ts';
import type { Durability } from './spec/durability.ts';
import type { ExternalAccess, ServiceAccess } from './spec/external-access.ts';
import type { Monitoring } from './spec/monitoring.ts';
import type { PodSpec } from './spec/pod.ts';
import type { Versions } from './spec/version-support.ts';
import type { StoredState } from './state/stored.ts';
import type { MemberTls } from './state/tls.ts';
import type { TenantRules } from './tenants/access.ts';
import type { World } from './world.ts';

/**
 * The member definition: how to build and read the Kubernetes objects of a database's members. Operational logic
 * belongs in the runbook. Every field is public API, also those that only one built-in engine uses.
 */
// Shared code accepts the rules of every engine, which `unknown` would not allow.
// biome-ignore lint/suspicious/noExplicitAny: see above
export interface Rules<Spec = any, MemberStatus = any, Start = any> {
  /** The first part of every key, and the name of the database container. */
  name: string;
  resource: ResourceDefinition & { spec: z.ZodType<Spec> };
  /**
   * The engine's own fields in the annotation `quorate.io/notes`, all optional. `recordState` writes them and `world.notes` has
   * them. A field that is not declared here is dropped on reading. Refer to a PVC as `{ name, claim: uid }`: the uid is then
   * updated after a restore of the namespace.
   */
  state?: z.ZodType<object>;
  /** The members that those fields name. Their pods and PVCs are looked up even if they have lost their labels. */
  membersInState?(notes: StoredState): string[];
  /** The database releases that this spec runs, for the condition `VersionSupported`. */
  versions?(spec: Spec): Versions;
  /** How a member with a full image reference finds the version of its server. Its command must be `sh -c` or `bash -c`. */
  versionCheck?: VersionCheck;
  /**
   * The uid of the database's user in its image. Members then run as that user and meet Pod Security `restricted`.
   * Without it they run as the image says, unless the namespace refuses that.
   */
  uid?: number;
  /** The start script sizes caches or heaps by the memory limit, so a new limit recreates the pod. */
  sizesMemory?: true;
  /** The server enables TCP keepalive, and leaves its times to the kernel. See steps/actions/keepalive.ts. */
  usesKernelKeepalive?: true;
  /** The spec field that makes clients authenticate, if that is optional. It enables the condition Open. */
  authField?: string;
  /** A user can have two passwords, so the old one overlaps with the new one in a rotation. */
  hasTwoPasswords?: true;
  /** The members' password can change: they accept those of `rotationVariables`, or Quorate logs in `withEitherPassword`. */
  rotatesMembersPassword?: true;
  /** Members cannot accept two passwords from each other, so only their certificates keep strangers out during a rotation. */
  membersPasswordNeedsCa?(template: Template): boolean;
  /** The spec field that admits clients without a login although there is a password, and whether a config text has it. */
  openedBy?: { field: string; isIn(config: string): boolean };
  /** Ordinal of the first member, which is named `<cluster>-<firstNumber>`. */
  firstNumber: 0 | 1;
  /** The most members that a cluster can have. */
  mostMembers: number;
  /** Extra labels that users of a compatible API expect. `member` is set for a member's objects. */
  labels?(cluster: ClusterName, member: string | undefined): Record<string, string>;
  /** For another operator's API: the labels that select the pods created by that operator. */
  formerLabels?(cluster: ClusterName): Record<string, string>;
  /** An extra annotation in which users of this API expect the pod's version. */
  versionAnnotation?: string;
  template(spec: Spec): Template;
  /**
   * Ordinals have no gaps and are reused, as in a StatefulSet: use situations/ordered-set.ts. Otherwise they are never
   * reused: use situations/quorum.ts.
   */
  isGapless?: true;
  /** Members start empty even in a restore. The situations `loaderLeft` and `loadingInto` then run `copying.fill`. */
  isLoaded?: true;
  /** The member names in this member's membership list. `undefined` if it reports none. */
  listed?(report: MemberStatus): string[] | undefined;
  /** Whether the member is available, in addition to pod readiness. If absent, readiness suffices. */
  serves?(report: MemberStatus): boolean;
  /** Whether the member has lost its peers, by the answers of all. It then does not serve, whatever it says itself. */
  isCutOff?(member: { name: string; group?: string | undefined }, all: Record<string, MemberStatus>): boolean;
  /** Quorate opens no connection to its members, so their silence says nothing of the network. */
  isNeverDialled?: true;
  /** The replica sets. Conditions, fault tolerance, the PDB and the gate before disruptions follow from them. */
  health?(seen: Observation<MemberStatus>): HealthReport;
  /** The `declarations` of the engine's own steps, see `declareSteps`. */
  steps?: StepDeclarations;
  /** @deprecated Use `steps`. */
  effects?: Record<string, Effect>;
  /** Whether a running member is out of disk space. Most databases exit instead, with a termination message. */
  lacksRoom?(report: MemberStatus): boolean;
  /** The start script follows `spec.storage.log`, with scripts/log-volume.sh. This finds the log's files in an error message. */
  logFiles?: RegExp;
  /** How far a clone or sync is that this member takes part in, such as `has cloned 40%`. */
  progress?(report: MemberStatus): string | undefined;
  /** Whether a running member refuses writes, which makes the cluster unavailable. By default, a primary that lacks room. */
  refusesWrites?(report: MemberStatus): boolean;
  /** If a user's lock blocks all writes of this member: how to release it. Quorate reports the lock, and leaves it. */
  howToUnlock?(report: MemberStatus): string | undefined;
  /** For the condition Durable. Without it, `spec.durability: strict` is refused. */
  durability?: Durability<Spec>;
  /** Why a responding member is unavailable, in its own words. */
  whyNotServing?(report: MemberStatus): string | undefined;
  /** Why every backup of this type would fail, and the remedy. */
  whyNoBackup?(template: Template, type: string | undefined): string | undefined;
  /** What the user should do if a member rejects Quorate's login. */
  restoreLogin?: string;
  /** Without `health`, the minimum of available members: `majorityOf` if they vote. Defaults to 1. */
  needed?(members: number): number;
  /** The member's role in the database's own term, e.g. "leader". */
  role?(report: MemberStatus): string | undefined;
  /** Its runbook switches over when `whyLeaving` holds for the primary, so users can choose the next one. */
  switchesOver?: true;
  /** A member keeps its sessions when it loses a role, so the engine's step `endSessions` ends them. See departure/sessions.ts. */
  sessions?: {
    /** For a primary: whether it takes writes itself, or a promoted standby does in its place. */
    writesAt?(world: World, pod: PodFact): 'member' | 'standby' | undefined;
  };
  /** Quorate chooses the primary. No member but `leader` in the stored state acknowledges writes. */
  hasChosenPrimary?: true;
  /** The member's replication link, from its own answer and those of all members. */
  tie?(report: MemberStatus, name: string, all: Record<string, MemberStatus>): ReplicationLink;
  /**
   * Whether a running member can apply this `config` change online. Otherwise its pod is recreated in a rolling
   * update.
   */
  takes?(text: string, before: string): boolean;
  /** A new cluster can follow `spec.source`, with `copying.source`. See source/plan.ts. */
  source?: {
    /** A binary that the source pod needs from the database's image. */
    program?: string;
    /** What the source pod must know of the spec. No secrets. A change restarts that pod. */
    settings?(spec: Spec): Record<string, unknown>;
    /** For an adoption: how that pod reaches the server of the source whose place `Template.companion` takes. */
    companion?(spec: Spec): SourceCompanion | undefined;
    /** Work for that pod while it follows no source. The engine then observes it with `observeSourcePod`. */
    ownTask?(world: World): SourceTask | undefined;
  };
  /** A new cluster starts from a backup of `spec.source`, which `copying.copy` takes with `access.foreign`. */
  copiesSource?: true;
  /** Its runbook gives running members their external addresses, so a new one restarts none. */
  advertisesOnline?: true;
  /** Further ports and Services for clients, which the engine manages. Name their field in `podFields`. */
  extraEndpoints?: ExtraEndpoints;
  /** What a copy of this database must not do by itself. */
  inert?: InertRules;
  /** Additions to the binding Secrets. */
  binding?: BindingDialect;
  /** The cluster accepts Users and Databases from the namespaces in `spec.tenants`, see tenants/. */
  tenants?: TenantRules;
  /** Where `spec.monitoring` gets its metrics. Without it, the template must have a port named `metrics`. */
  metrics?: MetricsSource;
  /** The spec fields that shape a pod, besides `pod`, `monitoring`, `image` and `config`. A nested one has dots. See lifecycle/target.ts. */
  podFields?: string[];
  /** How long a ready member must run before an edit counts as working, if the spec has probes that may still kill it. */
  provenAfterMs?(spec: Spec): number | undefined;
  /** The `start` of a member that returns with its data, for a dry run of its pod. Defaults to `[]`. */
  returningStart?: Start;
  /** How the process of a member is started. */
  process(member: NewMember<Spec, Start>): MemberProcess;
}

/** What the spec prescribes for all members of a cluster. */
export interface Template {
  /** Desired number of members. */
  members: number;
  /** For members that are not all alike, see objects/groups.ts. */
  groups?: Groups | undefined;
  /** The group, in a template for a single member. */
  group?: string | undefined;
  /** A bare version number, e.g. "3.4.23". */
  version: string;
  imageOf(version: string): string;
  /** The spec's image, if it has a tag or digest of its own. The shared part then completes `imageOf`. See `imageFor`. */
  fullImage?: string;
  /** Reconciliation is paused. */
  paused: boolean;
  /** Listening ports by name. Clients connect to `client`. */
  ports: { client: number; [port: string]: number };
  /**
   * A sidecar from Quorate's image that clients connect to, see provision/companion.ts. `name` is that of the container and of its
   * port. Only a built-in engine can have one. Name its spec field in `podFields`, and add it to `settings`.
   */
  companion?: { name: string; port: number } | undefined;
  /**
   * Roles such as `primary`. Each gets a Service `<cluster>-<role>` that selects by label, see objects/role-labels.ts.
   * The first role accepts writes.
   */
  roles?: string[];
  /** Scheme of the connection URI. Defaults to the engine's name. */
  scheme?: string;
  /** The user that clients authenticate as, if any. */
  user?: string;
  /** The application database, if any. */
  database?: string;
  /** Query string of the connection URI, e.g. `replicaSet=rs0`. */
  options?: string;
  /** The URI option that enables TLS. If absent, the scheme does. */
  tlsOption?: string;
  /** The TLS client port, if `client` is plaintext only. */
  tlsPort?: number;
  /** Where clients without TLS connect, if `tls.allowPlaintext` keeps a port of its own open. */
  plaintextPort?: number;
  /** Where clients with a certificate connect, if that is another port than `tlsPort`. */
  mutualTlsPort?: number;
  /**
   * The old port, still open while clients migrate to `tlsPort`. Applications get the new port once the members
   * `areReady`.
   */
  portBefore?: { port: number; areReady: boolean };
  pod: PodSpec;
  /** Each member's PVC. Without it, the data is lost with the pod. */
  claim?: PvcSpec | undefined;
  /** The members have no PVCs by choice, see `withOptionalPvcs`. So a member that needs a new pod is replaced. */
  isThrowAway?: true;
  /** PVCs that fill up are expanded up to this size, see storage/growth.ts. */
  maxSize?: string | undefined;
  /** Each member's PVCs besides `claim`, see volumes/. Name their field in `podFields`. */
  volumes?: ExtraVolume[] | undefined;
  /** PVC retention after the cluster is deleted, e.g. "12h". Defaults to "forever". */
  keepAfterDelete?: string | undefined;
  /** How long to wait for a member on a NotReady node, e.g. "1h" or "never". See departure/replace.ts. */
  replaceAfter?: string | undefined;
  /**
   * The database's configuration and its path in the spec. A member reads the text from `SETTINGS` at every start.
   * Changes also reach running members, see `takes`.
   */
  config?: { path: string; text: string };
  /**
   * Enables password authentication, from this Secret or generated. `members` gives the members a separate password.
   * With `only`, just the members and Quorate need one.
   */
  password?:
    | { secret?: string | undefined; secretKey?: string | undefined; members?: true | 'only' }
    | undefined;
  /** Additional users and their databases, see auth/users.ts. */
  users?: User[] | undefined;
  databases?: Database[] | undefined;
  /** That of the default database. */
  initSqlFrom?: Database['initSqlFrom'];
  /** Its backups, as its spec asks for them. */
  backup?: ClusterBackup | undefined;
  /** If you set this, also add it to `settings`. */
  tls?: MemberTls | undefined;
  /**
   * TLS is being disabled. Applications switch to plaintext as soon as all members accept it, before the members drop
   * TLS.
   */
  leavesTls?: boolean;
  /**
   * Members accept TLS and plaintext during the migration. Applications are directed to TLS only while all members
   * have it.
   */
  tellsTlsLast?: boolean;
  /** Members still accept plaintext, although `tls` does not show it. */
  admitsPlaintext?: boolean;
  /** Quorate issues the certificate. `domain` is the Kubernetes cluster domain, e.g. "cluster.local". */
  issuesFor?: { domain: string } | undefined;
  /** Clients also reach pods that are not ready. */
  leadsToUnready?: boolean;
  /** The shared part sets it, see situations/serving-labels.ts. */
  selectsServing?: boolean;
  /** The certificate has the short names of the first members, and not `*.NAME`. */
  listsShortNames?: true;
  /** The endings of further Services that use the cluster's certificate, as `pooler` for `<name>-pooler`. */
  otherServices?: string[];
  /** External access and the port that members listen on for it, see network/external-services.ts. */
  external?: (ExternalAccess & { port: number }) | undefined;
  /** `spec.externalAccess` of a database that advertises no external address. The shared part sets it. */
  exposed?: ServiceAccess | undefined;
  /** `spec.monitoring`. The shared part sets it. */
  monitoring?: Monitoring | undefined;
  /** What is off in a copy. The shared part sets it. */
  inert?: Inert;
  /** Clients connect to particular members, so external access needs a Service for each. */
  hasMemberAddresses?: true | undefined;
  /** The external address, once known, in a template for a single member. */
  externalAddress?: string;
  /** Other inputs of the pod, by their path in the spec. */
  settings?: Record<string, unknown>;
  /** Those paths whose value is not known yet, so that no pod is restarted for them. */
  awaitedSettings?: string[];
  /** Spec paths, for messages. */
  paths: { version: string; image: string; variables: string; claim: string; certificates?: string };
}

export interface ExtraVolume {
  name: string;
  mountPath: string;
  claim: PvcSpec;
  maxSize?: string | undefined;
  /** Its path in the spec. */
  path: string;
  /** In a template for a single member: the spec no longer has it, so the log moves back to the data volume. */
  isLeaving?: true;
}

export interface Groups {
  /** The group of each desired member, in creation order. */
  wanted: string[];
  /** Each group's overrides of the template. */
  own: Record<string, Partial<Pick<Template, 'pod' | 'claim'>>>;
  /**
   * The groups replicate each other, like racks. Anti-affinity then separates groups, not the members of one group.
   */
  areCopies?: true;
  /** Clients connect only to this group. */
  forClients?: string;
}

export interface NewMember<Spec, Start> {
  cluster: Cluster;
  spec: Spec;
  template: Template;
  number: number;
  name: string;
  /** How the member bootstraps if its data directory is empty. */
  start: Start;
  /** When its restore was requested, if any, in Unix milliseconds. */
  restoreAskedAtMs?: number | undefined;
}

export interface CompanionProcess {
  /** For its program, see libs/engines/companions.ts. No secrets. */
  settings: object;
  /** Secrets to mount, by directory. `files` has the key of each file. The Secret and its keys may be missing. */
  secrets: Record<string, { name: string; files: Record<string, string> }>;
  /** As in a container. */
  resources?: object | undefined;
}

/** A script that stands in front of the database's client, so that `kubectl exec` needs no options for TLS. */
export interface ClientWrapper {
  /** Where it is mounted. The PATH of most images begins with /usr/local/sbin. */
  paths: string[];
  /** It ends with scripts/run-wrapped.sh. */
  script: string;
}

export interface MemberProcess {
  /** Defaults to the image's command. */
  command?: string[];
  /** Placed before the variables from the spec. */
  variables?: object[];
  /**
   * The value of `FIRST_START` until the member has bootstrapped, and empty afterwards. A member whose volume was
   * wiped under a surviving pod has forgotten its votes, and must not bootstrap as a new one.
   */
  firstStart?: string;
  /** Where it keeps its data. */
  dataFolder: string;
  /** Secrets to mount, by directory. The files follow changes of the Secret. */
  secrets?: Record<string, string>;
  wrapper?: ClientWrapper;
  /** A program in the pod runs commands that Quorate cannot run remotely, see `commandAnnotation`. */
  takesCommands?: true;
  /** The database is zone-aware. Its start script reads the zone with scripts/read-zone.sh. */
  learnsZone?: true;
  hasHostNetwork?: true;
  /** As in a pod. */
  hostAliases?: object[];
  /** Probes, as in a container. */
  readinessProbe?: object;
  startupProbe?: object;
  livenessProbe?: object;
  /**
   * Command that builds the data directory from the backup files in its subdirectory `backup`, using the member's
   * image. Omit it if `copying.settle` does everything.
   */
  restore?: string[];
  /** The script, and its own arguments, that makes a copy of another member's volumes startable. See scripts/from-snapshot.sh. */
  fromSnapshot?: [script: string, ...args: string[]];
  /** An init container of another image, with the data volume. */
  prepare?: { image: string; command: string[] };
  /** For `Template.companion`. */
  companion?: CompanionProcess;
  /** The `preStop` hook. */
  beforeEnd?: string[];
  /** The termination grace period. */
  endsWithinSeconds?: number;
}
