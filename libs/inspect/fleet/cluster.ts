import { formatKey } from '../../kube/key.ts';
import { type KubeObject, labels } from '../../kube/object.ts';
import { lastAnnotations, type Outcome, parseOutcome } from '../../members/backup/last-outcome.ts';
import type { Placement } from '../../members/nodes/survival.ts';
import type { SourceStatus } from '../../members/source/status.ts';
import type { BlockedStatus } from '../../reconciler/blocked.ts';
import type { Decision } from '../../reconciler/decision.ts';
import type { Failovers } from '../../reconciler/failovers.ts';
import type { MemberHealth } from '../../reconciler/health.ts';
import type { Behind } from '../../reconciler/lag.ts';
import type { OperationStatus } from '../../reconciler/operations.ts';
import { type JudgedCondition, judgeConditions, type ObservedCondition } from './conditions.ts';
import type { PartialRestoreView } from './restores.ts';

/** One cluster, as the CLI and the console show it. */
export interface ClusterView {
  key: string;
  phase: string;
  wanted: number | undefined;
  version: string;
  /** Every condition with its title and verdict, worst first. */
  conditions?: JudgedCondition[];
  /** The status is of an earlier spec, or there is none yet. */
  isOutdated?: true;
  /** The condition Ready holds for the current spec, and nothing is being reconciled. */
  isReady?: true;
  /** The unsafe choices of the spec, and a missing backup. */
  risks?: string[];
  /** What is in progress, and what waits. */
  operations?: OperationStatus[];
  /** The names of the client Service and of the binding Secret. */
  connection?: { service: string; secret?: string };
  /** Absent if the database has no primary or leader. */
  failovers?: Pick<Failovers, 'count' | 'last'>;
  lastBackup?: OutcomeView;
  lastDrill?: OutcomeView;
  /** The times that a Restore accepts. Without `until`, the window reaches the present. */
  pitr?: { since: string; until?: string };
  restores?: PartialRestoreView[];
  /** Some of `conditions`. Programs read this field, `backups` and `warnings`, so each keeps its types. */
  notes: Note[];
  /** The backup and drill conditions, if the spec enables them. */
  backups: { type: string; holds: boolean; message: string }[];
  /** Replication from `spec.source`. */
  source?: SourceStatus;
  /** Problems that need attention, but block nothing. */
  warnings?: string[];
  /** Available with all members ready, nothing in progress, and the status is of the current generation. */
  settled: boolean;
  /** The current spec is blocked. */
  blocked: boolean;
  members: MemberView[];
  /** The last reconcile, if its record was read. */
  lastPass?: { time: string; reason: string; message: string; steps: string[] };
}

export type OutcomeView = Pick<Outcome, 'name' | 'at' | 'isComplete' | 'message'>;

export interface Note {
  type: string;
  message: string;
  /** The parts of the message of `Blocked`. */
  blocked?: BlockedStatus;
}

export interface MemberView extends Pick<MemberHealth, 'replication' | 'volume'> {
  name: string;
  number: number | undefined;
  ready: boolean;
  /** In one word, e.g. `ready`, `starting`, `Terminating`, `CrashLoopBackOff`, `no pod`. */
  state: string;
  /** The database's own term, e.g. `leader`. Empty if unknown. */
  role: string;
  address: string;
  restarts: number;
  /** The lag of a replica, if the database reports one. */
  behind?: Behind | undefined;
  node?: string;
  zone?: string;
}

/** E.g. `node-1 (zone-a)`; empty if it is not known. */
export const placeOf = ({ node = '', zone }: MemberView): string => (zone ? `${node} (${zone})` : node);

interface Status {
  phase?: string;
  currentVersion?: string;
  observedGeneration?: number;
  members?: { ready?: string[]; unready?: string[] };
  conditions?: ObservedCondition[];
  operations?: OperationStatus[];
  risks?: string[];
  topology?: MemberHealth[];
  failovers?: Failovers;
  recovery?: { pitrSince?: string; pitrUntil?: string };
  serviceName?: string;
  binding?: { name: string };
  blocked?: BlockedStatus;
  placement?: Placement;
  source?: SourceStatus;
}

interface PodStatus {
  phase?: string;
  podIP?: string;
  conditions?: { type: string; status: string }[];
  containerStatuses?: {
    restartCount?: number;
    state?: { waiting?: { reason?: string }; terminated?: { reason?: string } };
  }[];
}

/** The types in `notes`. */
const inProgress = ['Blocked', 'Recovering', 'Upgrading', 'Scaling'];

/** `pods` may include those of other clusters. `roles` is keyed by pod name. Pure. */
export function viewCluster(
  engine: string,
  resource: KubeObject,
  pods: readonly KubeObject[],
  last?: { decision: Decision; roles: Record<string, string> },
): ClusterView {
  const { name, namespace = 'default', generation, deletionTimestamp } = resource.metadata;
  const status = (resource['status'] ?? {}) as Status;
  const spec = (resource['spec'] ?? {}) as { size?: number; version?: string; paused?: boolean };
  const own = pods.filter(
    ({ metadata }) =>
      (metadata.namespace ?? 'default') === namespace &&
      metadata.labels?.[labels.engine] === engine &&
      metadata.labels[labels.cluster] === name,
  );
  const holds = (type: string) =>
    status.conditions?.some((each) => each.type === type && each.status === 'True');
  const notes = inProgress.flatMap((type) => {
    const condition = status.conditions?.find((each) => each.type === type && each.status === 'True');
    if (!condition) return [];
    const message = condition.message || condition.reason || '';
    const { blocked } = status;
    return [{ type, message, ...(type === 'Blocked' && blocked && { blocked }) }];
  });
  const backups = (status.conditions ?? [])
    .filter(({ type }) =>
      ['BackedUp', 'BackedUpContinuously', 'RestoreProven', 'SurvivesKubernetesLoss'].includes(type),
    )
    .map(({ type, status: held, message = '' }) => ({ type, holds: held === 'True', message }));
  // If losing a node is fatal, so is losing its zone. One warning is enough.
  const isNodeFatal = status.conditions?.some(
    ({ type, status: held }) => type === 'SurvivesNodeLoss' && held === 'False',
  );
  const warned = ['VersionSupported', isNodeFatal ? 'SurvivesNodeLoss' : 'SurvivesZoneLoss'];
  const warnings = (status.conditions ?? [])
    .filter(({ type, status: held }) =>
      ['MaintenancePending', 'Inert'].includes(type)
        ? held === 'True'
        : warned.includes(type) && held === 'False',
    )
    .map(({ message = '' }) => message);
  // A Backup or Restore has no phase. Its progress is the reason of `Complete`.
  const progress = status.phase || status.conditions?.find(({ type }) => type === 'Complete')?.reason;
  const isCurrent = status.observedGeneration === generation;
  const members = viewMembers(status, own, last?.roles ?? {});
  const ready = members.filter((member) => member.ready).length;
  const isWhole = ready === members.length && ready === (spec.size ?? ready);
  return {
    key: formatKey({ engine, namespace, name }),
    phase: deletionTimestamp ? 'Deleting' : spec.paused ? 'Paused' : progress || 'Pending',
    wanted: spec.size,
    version: status.currentVersion || spec.version || '',
    conditions: judgeConditions(
      (status.conditions ?? []).map(({ type, status, reason, message }) => ({
        type,
        status,
        reason,
        message,
      })),
    ),
    ...(!isCurrent && { isOutdated: true }),
    // The API of another operator may define Ready as "available".
    ...(isCurrent && holds('Ready') && !holds('Reconciling') && { isReady: true }),
    ...viewDetails(resource, status),
    notes,
    backups,
    ...(status.source && { source: status.source }),
    ...(warnings.length > 0 && { warnings }),
    settled:
      (holds('Stopped') === true || (holds('Available') === true && isWhole)) &&
      notes.length === 0 &&
      isCurrent &&
      !deletionTimestamp,
    blocked: isCurrent && holds('Blocked') === true,
    members,
    ...(last ? { lastPass: viewReconcile(last.decision) } : {}),
  };
}

function viewDetails({ metadata }: KubeObject, status: Status): Partial<ClusterView> {
  const { operations, serviceName, binding, failovers, recovery: { pitrSince, pitrUntil } = {} } = status;
  const lastBackup = viewOutcome(metadata.annotations?.[lastAnnotations.backup]);
  const lastDrill = viewOutcome(metadata.annotations?.[lastAnnotations.drill]);
  return {
    ...(operations && { operations }),
    ...(status.risks?.length && { risks: status.risks }),
    ...(serviceName && { connection: { service: serviceName, ...(binding && { secret: binding.name }) } }),
    ...(failovers && {
      failovers: { count: failovers.count, ...(failovers.last && { last: failovers.last }) },
    }),
    ...(lastBackup && { lastBackup }),
    ...(lastDrill && { lastDrill }),
    ...(pitrSince && { pitr: { since: pitrSince, ...(pitrUntil && { until: pitrUntil }) } }),
  };
}

function viewOutcome(annotation: string | undefined): OutcomeView | undefined {
  const outcome = parseOutcome(annotation);
  if (!outcome) return undefined;
  const { name, at, isComplete, message } = outcome;
  return { name, at, isComplete, message };
}

function viewMembers(
  status: Status,
  pods: readonly KubeObject[],
  roles: Record<string, string>,
): MemberView[] {
  const withPod = pods.map((pod): MemberView => {
    const { name } = pod.metadata;
    const podStatus = (pod['status'] ?? {}) as PodStatus;
    const ready = isReady(podStatus) && pod.metadata.deletionTimestamp === undefined;
    const number = Number(pod.metadata.labels?.[labels.member]);
    const { node, zone } = status.placement?.members.find((each) => each.name === name) ?? {};
    const { role, replication, lag, volume } = status.topology?.find((each) => each.name === name) ?? {};
    return {
      name,
      number: Number.isInteger(number) ? number : undefined,
      ...(node && { node }),
      ...(zone && { zone }),
      ready,
      state: pod.metadata.deletionTimestamp ? 'Terminating' : ready ? 'ready' : stateOf(podStatus),
      role: roles[name] ?? role ?? '',
      ...(replication && { replication }),
      ...(lag && { behind: lag }),
      ...(volume && { volume }),
      address: podStatus.podIP ?? '',
      restarts: podStatus.containerStatuses?.reduce((sum, each) => sum + (each.restartCount ?? 0), 0) ?? 0,
    };
  });
  const names = new Set(withPod.map((member) => member.name));
  const listed = [...(status.members?.ready ?? []), ...(status.members?.unready ?? [])];
  const withoutPod = listed
    .filter((name) => !names.has(name))
    .map((name): MemberView => {
      const number = Number(/-(\d+)$/.exec(name)?.[1] ?? Number.NaN);
      const bare = { ready: false, state: 'no pod', role: '', address: '', restarts: 0 };
      return { name, number: Number.isInteger(number) ? number : undefined, ...bare };
    });
  return [...withPod, ...withoutPod].sort(
    (a, b) => (a.number ?? 0) - (b.number ?? 0) || (a.name < b.name ? -1 : 1),
  );
}

const isReady = (status: PodStatus) =>
  status.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') === true;

function stateOf(status: PodStatus): string {
  for (const { state } of status.containerStatuses ?? []) {
    const reason = state?.waiting?.reason ?? state?.terminated?.reason;
    if (reason !== undefined) return reason;
  }
  return status.phase === 'Running' ? 'starting' : (status.phase ?? 'Pending').toLowerCase();
}

function viewReconcile(decision: Decision): NonNullable<ClusterView['lastPass']> {
  return {
    time: decision.time,
    reason: decision.error?.code ?? decision.plan?.reason ?? '',
    message: decision.error?.message ?? decision.plan?.message ?? '',
    steps: decision.steps.map((step) => `${step.step}: ${step.why} (${step.outcome})`),
  };
}
