import type { z } from 'zod';
import type { ResourceDefinition, Tie } from '../reconciler/contract.ts';
import type { Database, User } from './auth/users.ts';
import type { ClusterBackup } from './backup/spec.ts';
import type { Cluster, ClusterName } from './names.ts';
import type { ClaimSpec } from './objects/made-with.ts';
import type { ExternalAccess } from './spec/external-access.ts';
import type { PodSpec } from './spec/pod.ts';
import type { Versions } from './spec/version-support.ts';
import type { Notes } from './state.ts';
import type { MemberTls } from './tls/certificates.ts';

/**
 * What has to be known of a database to make the Kubernetes objects of its members, and to read them again. All that is
 * true of any numbered pods with volumes follows from it. How the database is operated stands in its runbook.
 */
// What is shared looks into no spec and no answer, so it takes the rules of every database; `unknown` would take none.
// biome-ignore lint/suspicious/noExplicitAny: see above
export interface Rules<Spec = any, Said = any, Start = any> {
  /** The first part of every key; also the name of the container that runs it. */
  name: string;
  resource: ResourceDefinition & { spec: z.ZodType<Spec> };
  /**
   * The engine's own fields in the annotation `quorate.io/notes`, all optional. `recordNotes` writes them and `world.notes` has
   * them. A field that is not declared here is dropped on reading. Refer to a PVC as `{ name, claim: uid }`: the uid is then
   * updated after a restore of the namespace.
   */
  state?: z.ZodType<object>;
  /** The members that those fields name. Their pods and PVCs are looked up even if they have lost their labels. */
  membersInState?(notes: Notes): string[];
  /** The releases of the database that this spec runs, for the condition `VersionSupported`. */
  versions?(spec: Spec): Versions;
  /** That of the first member: its name is `<cluster>-<firstNumber>`. */
  firstNumber: 0 | 1;
  /** The most members that a cluster can have. */
  mostMembers: number;
  /** Labels beside Quorate's own, for users of an API that has them; `member` is the name of the member, if it is one's. */
  labels?(cluster: ClusterName, member: string | undefined): Record<string, string>;
  /** Where this API is that of another operator: the labels by which the pods of a cluster are found that it has made. */
  formerLabels?(cluster: ClusterName): Record<string, string>;
  /** Where users of this API read the version of a pod: an annotation beside Quorate's own. */
  versionAnnotation?: string;
  template(spec: Spec): Template;
  /**
   * Members are numbered without gaps, and a number is used again, as in a StatefulSet. Else none ever is: `situations/voting.ts`
   * goes with that, as `starting` and `stopping` of `situations/order.ts` do with this.
   */
  isGapless?: true;
  /** Members begin empty also where the cluster begins with a backup. Its runbook sees to that, by `fill` of its `copying`. */
  isLoaded?: true;
  /** The names of the members that an answer of one lists, where a database keeps such a list; `undefined` where it tells none. */
  listed?(said: Said): string[] | undefined;
  /** Whether a member that says this serves; it must be ready for Kubernetes as well. If absent, that is enough. */
  serves?(said: Said): boolean;
  /** Whether a member that says this runs on without room for its data. Most databases end then, and their last words tell. */
  lacksRoom?(said: Said): boolean;
  /** In the words of a member that answers and does not serve. */
  whyNotServing?(said: Said): string | undefined;
  /** What a person does when a member refuses Quorate's login. */
  restoreLogin?: string;
  /** How many of so many members must serve for the database to: `majorityOf`, where they vote. If absent, one. */
  needed?(members: number): number;
  /** What a member is in the database's own word, e.g. "leader". */
  role?(said: Said): string | undefined;
  /** How the member of that name stands to the others, by what it and all of them have said. */
  tie?(said: Said, name: string, all: Record<string, Said>): Tie;
  /** Whether a running member can take this text of `config` for the one before. Else its pod is made again, in order. */
  takes?(text: string, before: string): boolean;
  /** How the process of a member is started. */
  process(member: NewMember<Spec, Start>): MemberProcess;
}

/** What the members of a cluster have in common, as its spec asks for it. */
export interface Template {
  /** How many there are to be. */
  members: number;
  /** Where they are not all alike, see groups.ts. */
  groups?: Groups | undefined;
  /** That of the one member that this is for. */
  group?: string | undefined;
  /** As a number alone, e.g. "3.4.23". */
  version: string;
  imageOf(version: string): string;
  /** Nothing of the cluster is touched. */
  paused: boolean;
  /** Where members listen, by the name of the port. Clients come to `client`. */
  ports: { client: number; [port: string]: number };
  /**
   * Roles that clients look for, e.g. `primary`: a service `<cluster>-<role>` leads to the members that have it by their
   * label, see roles.ts. The first is where they can write.
   */
  roles?: string[];
  /** How its URI begins, for applications; the engine's name if absent. */
  scheme?: string;
  /** Whose password it is that clients need, where they need one. */
  user?: string;
  /** The database that applications find there, where there is one for them. */
  database?: string;
  /** How its URI ends, e.g. `replicaSet=rs0`. */
  options?: string;
  /** By which of these clients speak TLS. If absent, the beginning of the URI says it. */
  tlsOption?: string;
  /** Where clients come to that speak TLS, if the port `client` is for others alone. */
  tlsPort?: number;
  /** Clients come to `tlsPort` instead of here from now on, and may come to both as yet. Applications are told when members `areReady`. */
  portBefore?: { port: number; areReady: boolean };
  pod: PodSpec;
  /** The spec of each member's claim. Without it a member's data is lost with its pod. */
  claim?: ClaimSpec | undefined;
  /** How long claims stay when the cluster is deleted, e.g. "12h"; a day if absent. */
  keepAfterDelete?: string | undefined;
  /** How long a member on a NotReady node is waited for, e.g. "1h" or "never", see nodes/replace.ts. */
  replaceAfter?: string | undefined;
  /**
   * The database's own settings, as the text that a member finds in its variable `SETTINGS` whenever it starts, and where they
   * stand in the spec. A changed text reaches running members, see `takes`.
   */
  config?: { path: string; text: string };
  /**
   * Clients and members need a password: that of this Secret, or one that is made. `members`: these have another one; or `only` they
   * need one, and Quorate.
   */
  password?: { secret?: string | undefined; members?: true | 'only' } | undefined;
  /** Users beside the one of every cluster, and databases of theirs, see access.ts. */
  users?: User[] | undefined;
  databases?: Database[] | undefined;
  /** Its backups, as its spec asks for them. */
  backup?: ClusterBackup | undefined;
  /** How members speak TLS, if they do; who sets it puts it among the `settings`, too. */
  tls?: MemberTls | undefined;
  /** The spec asks for no TLS, and applications are told so as soon as all members take them without: before these turn, and not after. */
  leavesTls?: boolean;
  /** Members take clients with and without TLS while they turn. Applications are told to come with it only while all members have it. */
  tellsTlsLast?: boolean;
  /** Quorate itself makes their certificate. `domain`: that of the Kubernetes cluster, e.g. "cluster.local". */
  issuesFor?: { domain: string } | undefined;
  /** Clients reach members that Kubernetes does not find ready, too. */
  leadsToUnready?: boolean;
  /** How clients outside the Kubernetes cluster reach members, and the port where these listen for them, see external.ts. */
  external?: (ExternalAccess & { port: number }) | undefined;
  /** Where they reach the one member that this is for, once that is known. */
  externalAddress?: string;
  /** What else a pod is made with, by its path in the spec. */
  settings?: Record<string, unknown>;
  /** Where the spec says so, for people. */
  paths: { version: string; image: string; variables: string; claim: string; certificates?: string };
}

export interface Groups {
  /** The group of each member that is wanted, in the order in which they are made. */
  wanted: string[];
  /** All groups, each with what its members have in place of what the template says. */
  own: Record<string, Partial<Pick<Template, 'pod' | 'claim'>>>;
  /** Each group has a copy of the others' data, as racks do. So groups are kept apart, and not the members of one. */
  areCopies?: true;
  /** Clients come to the members of this group alone. */
  forClients?: string;
}

export interface NewMember<Spec, Start> {
  cluster: Cluster;
  spec: Spec;
  template: Template;
  number: number;
  name: string;
  /** How it begins where its data folder is empty. */
  start: Start;
  /** When somebody asked for the backup that it begins with, if it does, in milliseconds since 1970. */
  restoreAskedAtMs?: number | undefined;
}

export interface MemberProcess {
  /** The command and its arguments; what the image runs where it is absent. */
  command?: string[];
  /** Come before those that the spec asks for. */
  variables?: object[];
  /**
   * What it finds in its variable `FIRST_START` until it has begun. Afterwards that is empty: a member whose volume was emptied while
   * its pod stayed has forgotten for what it has voted, and must not begin as if it were new.
   */
  firstStart?: string;
  /** Where it keeps its data. */
  dataFolder: string;
  /** Secrets that it finds as files, by their folder. They are replaced there when the Secret changes. */
  secrets?: Record<string, string>;
  /** A program in its pod does what Quorate cannot do from outside, see `commandAnnotation`. */
  takesCommands?: true;
  /** Its database keeps copies in different zones: the script that starts it reads its own by `readZone`, see zone.ts. */
  learnsZone?: true;
  /** It has the network of its node. */
  hasHostNetwork?: true;
  /** Probes, as in a container. */
  readinessProbe?: object;
  startupProbe?: object;
  livenessProbe?: object;
  /**
   * Where it begins with a backup: what makes a data folder of the files of it, with the programs of its own image. They are
   * in `backup` below the data folder. Absent where the engine's `copying.settle` does it all.
   */
  restore?: string[];
  /** What runs in its container before it is told to end (`preStop`). */
  beforeEnd?: string[];
  /** How long it may take to end in order, in seconds. */
  endsWithinSeconds?: number;
}
