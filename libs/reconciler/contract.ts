import type { z } from 'zod';
import type { ResourceDefinition } from '../kube/definition.ts';
import type { ClusterKey } from '../kube/key.ts';
import type { Kube, ReadableKube } from '../kube/kube.ts';
import { type KubeObject, labels, type ResourceType } from '../kube/object.ts';
import type { BackupDriver } from './backup.ts';
import type { Blocked } from './blocked.ts';
import type { Completion } from './completion.ts';
import type { Example } from './example.ts';
import type { Vitals } from './health.ts';
import type { Behind } from './lag.ts';
import type { Protection } from './protection.ts';
import type { Sampling } from './sampling.ts';
import type { Shell } from './shell.ts';
import type { StepDeclarations } from './step.ts';
import type { OnTrace } from './trace.ts';

export type { ResourceDefinition } from '../kube/definition.ts';
export type { Blocked } from './blocked.ts';

/** One volume of each member, as the spec asks for it. */
export interface MemberVolumeSpec {
  /** `data`, or that of an extra volume. */
  name: string;
  /** The spec of its PVC. */
  claim: object;
  size?: string;
  /** It grows by itself, up to this size. */
  max?: string;
  /** Where the spec has the size, and the maximum. */
  path: string;
  maxPath: string;
}

/**
 * The engine contract. A reconcile calls `observe` for facts, then `plan`, then the plan's steps. Only `observe` and
 * steps may do I/O. `plan` is pure, so that recorded facts replay to the recorded plan for the same engine `version`.
 */
export interface Engine<Spec = unknown, Facts = unknown> {
  /** The first part of every key, and the folder name in libs/engines. */
  name: string;
  /** Increment it when `plan` decides differently for the same facts. Replay reports it. */
  version: number;
  resource: ResourceDefinition & { spec: z.ZodType<Spec>; protections?: readonly Protection[] };
  /** The object kinds that it creates. The watcher selects them by Quorate's labels. */
  owned: ResourceType[];
  /** The kinds of other engines whose resources its steps create. */
  creates?: ResourceDefinition[];
  /**
   * Other custom resources that request work on a cluster. Each change of one triggers a reconcile of that cluster,
   * whose `observe` lists them. A step writes their status, because the observer would do so without the cluster's lock.
   */
  related?: Related[];
  /** Fills in what the spec leaves out, before anything else reads it. `undefined` if nothing is missing. */
  complete?(context: ObserveContext): Promise<Completion | undefined>;
  observe(context: ObserveContext): Promise<Facts>;
  /** Spec fields with commands that `observe` runs in pods. Edited commands never run before the edit is applied. */
  commandFields?: string[];
  /** `spec` is `undefined` if the resource no longer exists. A function that wraps `planBy` passes `onTrace` on. */
  plan(spec: Spec | undefined, facts: Facts, nowMs: number, onTrace?: OnTrace): Plan;
  /** Health polling, see poll.ts. Without it, an idle cluster gets full reconciles instead. */
  look?: Poll<Facts>;
  /** Each member's role in the database's own terms, by pod name. For display. */
  roles?(facts: Facts): Record<string, string>;
  /** Each member's replication link, by pod name. For the topology view. */
  ties?(facts: Facts): Record<string, ReplicationLink>;
  /** How full each member's volume is, by pod name. A member whose use is unknown is absent. */
  volumes?(facts: Facts): Record<string, VolumeUse>;
  /** The volumes of a member of a cluster with this spec. Empty if the spec is invalid. */
  volumeSpecs?(spec: unknown): MemberVolumeSpec[];
  /** The remaining fault tolerance. `undefined` if unknown. */
  margin?(facts: Facts): FaultTolerance | undefined;
  /** With it, the status gets the fields of health.ts and failovers.ts, and the cluster has all fleet metrics. */
  vitals?(facts: Facts): Vitals;
  /** Metrics that the worker reads from the database, apart from the reconciles. */
  sampling?: Sampling;
  /**
   * An isolated simulation of the observed cluster, for forecasts. `undefined` if something could not be read. Nothing
   * external happens in it: a stuck or unreachable member stays so until a step repairs it.
   */
  simulate?(observed: Observed<Spec, Facts>): Simulation<Facts> | undefined;
  /**
   * Asks the running servers what they would make of an edited spec, and changes nothing. Only a forecast calls it, after `observe`.
   * `undefined` if there is no server to ask.
   */
  inquire?(spec: Spec, facts: Facts, signal: AbortSignal): Promise<Inquiry | undefined>;
  /** The steps a plan can name. Each is idempotent and checks its own precondition on fresh evidence. */
  steps: Record<string, StepAction>;
  /** What those steps do. An engine from outside need not declare its own. */
  declaredSteps?: StepDeclarations;
  /** Without it, the engine has no backups. */
  copying?: BackupDriver;
  /** For `quorate shell`. Without it, that runs `sh` in a member. */
  shell?: Shell;
  /** Users can choose its primary, with `quorate switchover`. */
  switchesOver?: true;
  /** For `quorate up --example`. */
  example?: Example;
}

/** A kind whose objects each belong to a cluster. Several engines may name it. */
export interface Related {
  resource: ResourceDefinition;
  /** The cluster's name. `undefined` for another engine's cluster. */
  clusterOf(object: KubeObject): string | undefined;
  /** The cluster's namespace, if it can differ from the object's. */
  namespaceOf?(object: KubeObject): string | undefined;
  /** What the watcher keeps of an object, if users can make it large. */
  abridge?(object: KubeObject): KubeObject;
}

/** A health poll: checks whether the members of an idle cluster have changed. */
export interface Poll<Facts = unknown> {
  /**
   * Each member's address and answer in these facts, by name. `undefined` if the facts can change without an event or
   * a changed answer, so that a full reconcile is needed. Pure.
   */
  answers(facts: Facts): Record<string, { address: string; answer: unknown }> | undefined;
  /** The member's current answer, in the format of the facts. May reject if the member is unreachable. */
  ask(address: string, signal: AbortSignal): Promise<unknown>;
  /**
   * Members whose failure only Quorate can repair, e.g. a primary without built-in failover. They are polled more
   * often.
   */
  critical?(facts: Facts): string[];
  /** The addresses of the critical members that have answered, by name. Without `answers`, only their silence is looked for. */
  watched?(facts: Facts): Record<string, string>;
  /** Whether the members must be asked every few seconds even without `answers`. Reconciles then do that. */
  mustAskAgain?(facts: Facts): boolean;
  /** Whether the facts depend on an unwatched object that users edit, e.g. a Secret. If so, reconciles reread it. */
  isUnwatched?(facts: Facts): boolean;
  /** Whether the reconcile has read only some of those objects. If so, the next one follows sooner. */
  isPartlyRead?(facts: Facts): boolean;
}

/** Fault tolerance: the cluster is unavailable with fewer than `needed` members. */
export interface FaultTolerance {
  serving: number;
  of: number;
  needed: number;
  /** Names of the unavailable members. */
  away: string[];
}

/** The use of a member's volume. It is rounded, and estimated for a database that cannot see its file system. */
export interface VolumeUse {
  usedBytes: number;
  capacityBytes: number;
}

/** A member's replication link. Fields that the database does not report are absent. */
export interface ReplicationLink {
  /** Shard or zone, for display. */
  group?: string | undefined;
  /** The member that it replicates from. */
  follows?: string | undefined;
  /** Whether it keeps up with that one. */
  lag?: 'in step' | 'behind' | 'cut off' | undefined;
  /** Set if `lag` is `behind`. */
  behind?: Behind | undefined;
}

/** The initial state of a simulation. */
export interface Observed<Spec = unknown, Facts = unknown> {
  /** As edited; `undefined` where the resource is gone. */
  spec: Spec | undefined;
  resource: KubeObject | undefined;
  facts: Facts;
  /** Every Kubernetes object that was read for the facts. */
  objects: KubeObject[];
  /** The real API server's verdict on a new pod. Without it, all are admitted. */
  dryRunCreate?: Kube['dryRunCreate'];
  /** Throws if the real API server refuses to resize the pod in place to this spec. Without it, every resize works. */
  dryRunResize?: (pod: string, spec: unknown) => Promise<void>;
  /** From `Engine.inquire`. Without them, every setting is accepted. */
  settings?: SettingVerdict[];
  /** What the edit names, and does not exist. */
  missing?: MissingObject[];
  nowMs: number;
}

export interface MissingObject {
  kind: string;
  name: string;
}

/** What the running servers say about an edit. */
export interface Inquiry {
  /** One for each member and each setting that changes on it. */
  settings: SettingVerdict[];
  /** What is valid, but will not work as meant. */
  warnings: string[];
}

/** A setting of the database that an edit changes. */
export interface SettingChange {
  name: string;
  /** `undefined` if the edit removes it. */
  value: string | undefined;
}

/** The server accepts a change that has neither `refusal` nor `isUnverified`. */
export interface SettingAnswer {
  /** Why the server rejects the value. */
  refusal?: string;
  /** The server cannot tell without applying it. */
  isUnverified?: true;
  /** Whether the running process needs a restart for it, if the server tells. */
  needsRestart?: boolean;
  warning?: string;
}

export interface SettingVerdict extends SettingChange, SettingAnswer {
  member: string;
}

/** A simulated world, see `Engine.simulate`. */
export interface Simulation<Facts = unknown> {
  /** What `observe` would return now. */
  facts(): Facts | Promise<Facts>;
  nowMs(): number;
  /** Simulates the step, with the same preconditions as the real one. */
  act(step: Step): Outcome | Promise<Outcome>;
  /** Advances time by about half a second. */
  tick(): void;
  /** What an object of a `Related` kind would say now, if the cluster has answered it. */
  verdictOn?(object: KubeObject): { reason: string; message: string } | undefined;
}

type Outcome = StepOutcome['outcome'] | 'failed';

/**
 * Keeps a failed read distinct from a missing object. `error` is for display. Decide on `code`, from the error
 * catalogue.
 */
export type Answer<Value> = { ok: true; value: Value } | { ok: false; code?: string; error: string };

export interface ObserveContext {
  key: ClusterKey;
  kube: ReadableKube;
  resource: KubeObject | undefined;
  signal: AbortSignal;
  /** A simulation knows only the objects that were read, so nothing may be left for the next reconcile. */
  isForForecast?: true;
  /** A step is about to disrupt a member. Only health matters, and a stricter test of it is worth its cost. */
  isRecheck?: true;
}

export interface ActContext {
  key: ClusterKey;
  kube: Kube;
  /** The custom resource as this reconcile read it. */
  resource?: KubeObject | undefined;
  /** Aborted when this worker no longer holds the task: nothing more may be written. */
  signal: AbortSignal;
}

/** `moved`: the precondition no longer holds, so the reconcile stops and observes again. */
export type StepOutcome =
  | { outcome: 'done'; detail?: string; object?: TouchedObject }
  | { outcome: 'nothing'; detail: string }
  | { outcome: 'moved'; detail: string };

/** The very object of Kubernetes that a step made, changed or deleted. */
export interface TouchedObject {
  kind: string;
  name: string;
  uid: string;
}

// Quorate's own actions name their arguments, see step.ts.
// biome-ignore lint/suspicious/noExplicitAny: `never` would make `Engine.steps` uncallable, `unknown` unfillable.
export type StepAction<Args = any> = (args: Args, context: ActContext) => Promise<StepOutcome>;

export interface Step {
  /** A name in the engine's table of steps. */
  step: string;
  /** The member or object that the step acts on. Absent for the custom resource. */
  subject?: string;
  /** The action and its reason, as a log line. */
  why: string;
  /** Plain JSON. */
  args: unknown;
  /** Removes a member, a vote or data, even temporarily. At most one per plan, and only preparations may follow it. */
  disruptive?: true;
  /** Later steps run even if this one fails. */
  independent?: true;
  /** It only records what is there, so it is in no forecast, and gets no Event unless it fails. */
  isBookkeeping?: true;
}

/**
 * Empty in the package, so an engine from outside may use any string. Quorate's own type check fills it from the lists
 * of reasons, see test/checks/reason-types.ts.
 */
// biome-ignore lint/suspicious/noEmptyInterface: only an interface can be augmented.
export interface ListedNames {}

export type Reason = ListedNames extends { reason: infer Name } ? Name : string;
export type ConditionType = ListedNames extends { conditionType: infer Name } ? Name : string;

/** A Kubernetes condition without its times, which the observer keeps. */
export interface Condition {
  type: ConditionType;
  status: 'True' | 'False' | 'Unknown';
  reason: Reason;
  message: string;
}

export interface Plan {
  /** The matched situation, e.g. `QuorumLost`. */
  reason: Reason;
  /** The situation as one sentence, with names and numbers. */
  message: string;
  /** Affected members and objects, in addition to the steps' subjects. Causes are traced by these names. */
  about?: string[];
  steps: Step[];
  /** `undefined` if the resource no longer exists. */
  status: ClusterStatus | undefined;
  /** Delay until the next reconcile, or health poll if the cluster is idle. An event can trigger one earlier. */
  requeueAfterMs?: number;
  /**
   * When the next time-based action is due, e.g. a backup, in Unix milliseconds. An idle cluster is only polled until
   * then.
   */
  dueAtMs?: number;
  /** Set if most members run and do not answer: their addresses. The worker then checks whether it is cut off itself. */
  unanswered?: string[];
  blocked?: Blocked;
}

export interface ClusterStatus {
  conditions: Condition[];
  [field: string]: unknown;
}

/** The labels by which everything of one cluster is found. */
export function labelsOf(key: ClusterKey): Record<string, string> {
  return {
    [labels.managedBy]: labels.managedByValue,
    [labels.engine]: key.engine,
    [labels.cluster]: key.name,
  };
}
