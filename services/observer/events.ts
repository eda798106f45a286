import { createHash } from 'node:crypto';
import type { KubeObject } from '../../libs/kube/object.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import type { WrittenCondition, WrittenStatus } from '../../libs/reconciler/next-status.ts';

/** The API server's limit on an Event's message. */
const longestMessage = 1024;

interface Note {
  type: 'Normal' | 'Warning';
  reason: string;
  message: string;
}

/**
 * One Event for each step that acted or failed, and for each condition that changed. Pure.
 *
 * Names derive from the decision, so a redelivery creates no duplicates. They also sort by time, because kubectl orders
 * Events of the same second by name.
 */
export function eventsOf(
  decision: Decision,
  resource: KubeObject,
  before: WrittenStatus,
  after: WrittenStatus | undefined,
): KubeObject[] {
  const notes = [
    ...stepNotes(decision),
    ...(after
      ? [...conditionNotes(before, after), ...lossNotes(before, after), ...emptyStartNotes(before, after)]
      : []),
  ];
  const { apiVersion, kind, metadata } = resource;
  // The decision's time, because records are processed late after an outage.
  const time = `${new Date(decision.nowMs).toISOString().slice(0, 19)}Z`;
  return notes.map(({ type, reason, message }, index) => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: {
      name: eventName(metadata.name, decision, index),
      namespace: metadata.namespace ?? 'default',
    },
    involvedObject: {
      apiVersion,
      kind,
      name: metadata.name,
      namespace: metadata.namespace,
      uid: metadata.uid,
      resourceVersion: metadata.resourceVersion,
    },
    type,
    reason,
    message: message.length > longestMessage ? `${message.slice(0, longestMessage - 1)}…` : message,
    firstTimestamp: time,
    lastTimestamp: time,
    count: 1,
    source: { component: 'quorate' },
    reportingComponent: 'quorate',
    reportingInstance: decision.worker,
  }));
}

function eventName(cluster: string, { id, nowMs }: Decision, index: number): string {
  const hex = (value: number, digits: number) => value.toString(16).padStart(digits, '0');
  const hash = createHash('sha256').update(id).digest('hex').slice(0, 8);
  return `${cluster}.${hex(nowMs, 12)}${hex(index, 3)}${hash}`;
}

const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

function stepNotes({ steps, plan }: Decision): Note[] {
  return steps.flatMap(({ step, why, outcome, detail }, index): Note[] => {
    const reason = capitalized(step);
    const planned = plan?.steps[index];
    if (outcome === 'done' && planned?.step === step && planned.isBookkeeping) return [];
    if (outcome === 'done') return [{ type: 'Normal', reason, message: detail ? `${why} (${detail})` : why }];
    if (outcome === 'failed')
      return [{ type: 'Warning', reason: `${reason}Failed`, message: `${why}: ${detail}` }];
    return [];
  });
}

/**
 * The conditions that get Events: the good status, and the reason when they become False. A requested change is not a
 * Warning.
 */
const reported: Record<string, { good: 'True' | 'False'; otherwise: string; asked?: true }> = {
  Available: { good: 'True', otherwise: 'Unavailable' },
  Recovering: { good: 'False', otherwise: 'Recovered' },
  Degraded: { good: 'False', otherwise: 'NotDegraded' },
  Upgrading: { good: 'False', otherwise: 'UpgradeEnded', asked: true },
  Blocked: { good: 'False', otherwise: 'Unblocked' },
};

function conditionNotes(before: WrittenStatus, after: WrittenStatus): Note[] {
  return (after.conditions ?? []).flatMap((condition): Note[] => {
    const words = reported[condition.type];
    const previous = before.conditions?.find(({ type }) => type === condition.type);
    if (words === undefined || !hasTurned(previous, condition, words.good)) return [];
    const { type, status, reason, message } = condition;
    const state = status === 'True' ? type : words.otherwise;
    return [
      {
        type: status === words.good || words.asked ? 'Normal' : 'Warning',
        reason: state,
        message: message || reason,
      },
    ];
  });
}

function lossNotes(before: WrittenStatus, after: WrittenStatus): Note[] {
  const [was, is] = [before, after].map(({ conditions }) =>
    conditions?.find(({ type }) => type === 'Durable'),
  );
  const note = (message: string): Note[] => [{ type: 'Warning', reason: 'WritesMayBeLost', message }];
  if (is?.reason === 'PowerLost' && was?.message !== is.message) return note(is.message);
  const { count = 0, last } = after.failovers ?? {};
  return was?.reason === 'Asynchronous' && last && count > (before.failovers?.count ?? 0)
    ? note(`failover from ${last.from} to ${last.to}: writes that had not been replicated are lost`)
    : [];
}

/** The condition stays true, and only its message tells of another loss. */
function emptyStartNotes(before: WrittenStatus, after: WrittenStatus): Note[] {
  const [was, is] = [before, after].map(({ conditions }) =>
    conditions?.find(({ type }) => type === 'DataLost'),
  );
  return is && was?.message !== is.message ? [{ type: 'Warning', reason: is.type, message: is.message }] : [];
}

/** Only Available gets an Event when it first appears with its good status. */
function hasTurned(
  previous: WrittenCondition | undefined,
  condition: WrittenCondition,
  good: string,
): boolean {
  if (condition.status === 'Unknown') return false;
  if (previous?.status === condition.status) {
    const hasCauses = condition.type === 'Blocked' || condition.type === 'Degraded';
    return hasCauses && condition.status === 'True' && previous.reason !== condition.reason;
  }
  if (condition.type === 'Available') return previous !== undefined || condition.status === good;
  return previous !== undefined || condition.status !== good;
}
