import { plannerOf } from '../../../libs/engines/planners.ts';
import { type ClusterView, type MemberView, viewCluster } from '../../../libs/inspect/fleet/cluster.ts';
import { type JudgedCondition, judgeConditions } from '../../../libs/inspect/fleet/conditions.ts';
import { connectionRows, historyRows, type Row } from '../../../libs/inspect/fleet/overview.ts';
import { factsOf, type KnownCluster, rolesOf } from '../../../libs/inspect/fleet/state.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { BlockedStatus } from '../../../libs/reconciler/blocked.ts';
import type { Condition, FaultTolerance, ReplicationLink } from '../../../libs/reconciler/contract.ts';
import type { Planner } from '../../../libs/reconciler/decide.ts';
import { spareOf } from '../../../libs/reconciler/forecast.ts';

/** A cluster at one moment, as the console draws it: the present, or a moment of its records. Pure. */
export interface Picture extends Pick<ClusterView, 'version' | 'lastPass'> {
  need: Need;
  members: Member[];
  margin: FaultTolerance | undefined;
  conditions: (Condition & { lastTransitionTime?: string })[];
  blocked: BlockedStatus | undefined;
  /** As in `quorate status NAME`: how to connect, and the last failover, backup and drill. */
  connection: Row[];
  history: Row[];
}

export type Member = MemberView & ReplicationLink;

/** From most to least urgent. */
export const tones = ['bad', 'warning', 'busy', 'idle', 'good'] as const;
export type Tone = (typeof tones)[number];

/** A cluster's most urgent state. */
export interface Need {
  tone: Tone;
  word: string;
  message: string;
}

interface Status {
  phase?: string;
  conditions?: Picture['conditions'];
  blocked?: BlockedStatus;
}

const statusOf = (resource: KubeObject) => (resource['status'] ?? {}) as Status;

/**
 * Backups and Restores are reconciled too, but have no members. An outside engine has no planner here, and is a
 * database.
 */
export function hasMembers(engine: string): boolean {
  const planner = plannerOf(engine);
  return planner === undefined || planner.roles !== undefined;
}

/** Roles, replication links and fault tolerance need the planner, which the page lacks for outside engines. */
export function pictureOf(
  { engine, resource, pods, decision, restores = [] }: KnownCluster,
  planner: Planner | undefined = plannerOf(engine),
): Picture {
  const facts = planner && decision && factsOf(planner, decision);
  const last = planner && decision && { decision, roles: rolesOf(planner, decision) };
  const view = viewCluster(engine, resource, pods, last);
  const { version, members, lastPass } = view;
  const ties = (facts !== undefined && planner?.ties?.(facts)) || {};
  const { conditions = [], blocked } = statusOf(resource);
  return {
    need: needOf(resource),
    members: members.map((member) => ({ ...member, ...ties[member.name] })),
    margin: facts === undefined ? undefined : planner?.margin?.(facts),
    version,
    conditions,
    blocked,
    connection: connectionRows(view),
    history: historyRows({ ...view, restores }),
    ...(lastPass && { lastPass }),
  };
}

export const gonePicture: Picture = {
  need: { tone: 'idle', word: 'Not found', message: 'there is no resource of this name' },
  version: '',
  members: [],
  margin: undefined,
  conditions: [],
  blocked: undefined,
  connection: [],
  history: [],
};

const backupConditions = ['BackedUp', 'BackedUpContinuously', 'RestoreProven', 'SurvivesKubernetesLoss'];

export const toneOfVerdict: Record<JudgedCondition['verdict'], Tone> = {
  critical: 'bad',
  warning: 'warning',
  progress: 'busy',
  notice: 'idle',
  good: 'good',
};

/** These tell what is happening to a cluster, each with the word for its badge. Any other condition tells of a lasting risk. */
const eventWords: Record<string, string> = {
  Available: 'Unavailable',
  Blocked: 'Blocked',
  RestoreFailed: 'Restore failed',
  Recovering: 'Recovering',
  Degraded: 'Degraded',
  Upgrading: 'Upgrading',
  Scaling: 'Scaling',
  SpecApplied: 'Applying',
  MaintenancePending: 'Awaiting maintenance',
};

const needFrom = ({ verdict, message = '' }: JudgedCondition, word: string): Need => ({
  tone: toneOfVerdict[verdict],
  word,
  message,
});

/** What is happening to a cluster, whatever its lasting risks are. */
export function stateOf(resource: KubeObject): Need {
  const { phase, conditions = [], blocked } = statusOf(resource);
  if (resource.metadata.deletionTimestamp)
    return { tone: 'busy', word: 'Deleting', message: 'it is being deleted' };
  const judged = judgeConditions(conditions);
  const stopped = judged.find(({ type, status }) => type === 'Stopped' && status === 'True');
  if (stopped) return needFrom(stopped, 'Stopped');
  const available = judged.find(({ type }) => type === 'Available');
  // A cluster that is starting is expected to be unavailable, and to have members that are not ready.
  const isNew = phase === 'Creating' || phase === 'Starting';
  const expected = isNew ? ['Available', 'SpecApplied', ...(phase === 'Starting' ? ['Recovering'] : [])] : [];
  const [worst] = judged.filter(
    ({ type, verdict, status }) =>
      type in eventWords && verdict !== 'good' && status !== 'Unknown' && !expected.includes(type),
  );
  const event = worst && needFrom(worst, eventWords[worst.type] ?? worst.title);
  if (worst?.type === 'Blocked' && blocked)
    return { tone: 'bad', word: 'Blocked', message: blocked.evidence };
  if (event && (event.tone === 'bad' || event.tone === 'warning')) return event;
  const isPaused = (resource['spec'] as { paused?: unknown } | undefined)?.paused === true;
  if (isPaused) return { tone: 'idle', word: 'Paused', message: 'reconciliation is paused' };
  if (available?.status === 'False')
    return {
      tone: 'busy',
      word: phase === 'Starting' ? phase : 'Creating',
      message: available.message ?? '',
    };
  if (event) return event;
  if (available?.status === 'True') return needFrom(available, 'Healthy');
  return { tone: 'busy', word: 'Pending', message: 'it has not been reconciled yet' };
}

/** The state, or a lasting risk if that is more urgent. So no cluster with a warning looks healthy. */
export function needOf(resource: KubeObject): Need {
  const state = stateOf(resource);
  if (!['Healthy', 'Awaiting maintenance', 'Paused'].includes(state.word)) return state;
  const risks = judgeConditions(statusOf(resource).conditions ?? []).filter(
    ({ verdict }) => verdict === 'warning',
  );
  const [first] = risks;
  if (!first) return state;
  const word = risks.every(({ type }) => backupConditions.includes(type)) ? 'Backup at risk' : 'At risk';
  const message =
    risks.length === 1
      ? `${first.title}: ${first.message ?? ''}`
      : risks.map(({ title }) => title).join('. ');
  return { tone: 'warning', word, message };
}

/** The most urgent first, then the lowest fault tolerance. */
export function byNeed(one: Picture, other: Picture): number {
  const rank = ({ need }: Picture) => tones.indexOf(need.tone);
  const spare = ({ need, margin }: Picture) => (margin && need.tone !== 'good' ? spareOf(margin) : 0);
  return rank(one) - rank(other) || spare(one) - spare(other);
}
