import type { EventEnvelope } from '../../libs/bus/envelope.ts';
import { type KubeCondition, labels, resourceTypes } from '../../libs/kube/object.ts';
import type { Urgency } from '../../libs/queue/order.ts';
import type { Step } from '../../libs/reconciler/contract.ts';
import type { Decision, StepRecord } from '../../libs/reconciler/decision.ts';
import type { OperationStatus } from '../../libs/reconciler/operations.ts';
import type { ChangedMember, PollBaseline } from '../../libs/reconciler/poll.ts';

/** How urgent a cluster's next reconcile is. That decides only its place in the queue, and never what it does. Pure. */

export function urgencyOfEvent({ type, data, changedby }: EventEnvelope): Urgency {
  if (data.kind === resourceTypes.node.kind) return 'repair';
  if (data.kind !== resourceTypes.pod.kind || type === 'io.quorate.kube.added') return 'change';
  const { conditions = [] } = (data['status'] ?? {}) as { conditions?: KubeCondition[] };
  const isReady = conditions.some((each) => each.type === 'Ready' && each.status === 'True');
  if (isReady && type !== 'io.quorate.kube.deleted' && data.metadata.deletionTimestamp === undefined)
    return 'change';
  // Quorate labels a new primary before its probe has passed.
  return data.metadata.labels?.[labels.role] === 'primary' && changedby !== 'quorate' ? 'failover' : 'repair';
}

/** Where no member is critical, any of them may lead. */
export function urgencyOfPoll(changed: ChangedMember[], { critical }: PollBaseline): Urgency {
  const silent = changed.filter(({ isSilent }) => isSilent);
  if (silent.length === 0) return 'change';
  return !critical || silent.some(({ name }) => critical.includes(name)) ? 'failover' : 'repair';
}

/** A cluster can wait for its user, or for a lost replica, for hours. That is routine. `undefined` if the reconcile could not tell. */
export function urgencyAfter({ plan, health, steps }: Decision): Urgency | undefined {
  if (plan?.blocked) return 'routine';
  if (!plan || plan.reason === 'Unreadable') return undefined;
  // The cluster does not serve, and it is not known yet why.
  if (plan.reason === 'MemberSlow') return 'failover';
  const [current] = (plan.status?.['operations'] ?? []) as OperationStatus[];
  if (!current || current.waitsFor !== undefined) return steps.length > 0 ? 'change' : 'routine';
  const arePaused = health?.writes !== undefined && health.writes !== 'Committing';
  // A switchover and a cutover pause writes too. A cluster that is created or stopped has no client to wait.
  if (arePaused && current.class !== 'guard') return hasNewPrimary(plan.steps, steps) ? 'repair' : 'failover';
  if (current.class !== 'repair') return 'change';
  return steps.length > 0 ? 'repair' : 'routine';
}

/** The primary's Service leads to a pod again. What is left to do must not hold up the failovers of other clusters. */
const hasNewPrimary = (planned: Pick<Step, 'args'>[], records: StepRecord[]): boolean =>
  planned.some(
    ({ args }, index) =>
      Object(args).labels?.[labels.role] === 'primary' && records[index]?.outcome === 'done',
  );
