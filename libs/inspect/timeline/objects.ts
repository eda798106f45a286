import type { EventEnvelope } from '../../bus/envelope.ts';
import type { KubeObject } from '../../kube/object.ts';
import { type Difference, differences, isNoise } from './differences.ts';

/** What an event changed in its object, and who did it. */
export interface Change {
  type: 'change';
  time: string;
  /** As kubectl names it, e.g. `pod/example-1`. */
  object: string;
  uid: string;
  change: 'added' | 'modified' | 'deleted';
  /** The event's ID, as in a record's `wokenBy`. */
  event: string;
  /** The last field manager, if known. */
  by?: string;
  /** The ID of the original event, if this is a redelivery. */
  redeliveryOf?: string;
  /** Empty if only timestamps and counters changed. */
  differences: Difference[];
}

/** kubectl's names for each kind, and its plural in API paths. */
const kinds: Record<string, { short: string[]; plural: string }> = {
  Pod: { short: ['pod', 'po'], plural: 'pods' },
  PersistentVolumeClaim: { short: ['pvc', 'persistentvolumeclaim'], plural: 'persistentvolumeclaims' },
  Node: { short: ['node', 'no'], plural: 'nodes' },
  Service: { short: ['service', 'svc'], plural: 'services' },
  PodDisruptionBudget: { short: ['pdb', 'poddisruptionbudget'], plural: 'poddisruptionbudgets' },
};

/** `pod/example-1` */
export const nameOf = ({ kind, metadata }: KubeObject): string =>
  `${kinds[kind]?.short[0] ?? kind.toLowerCase()}/${metadata.name}`;

/** As `nameOf`, from the plural in API paths. */
export function shownName(resource: string, name: string): string {
  const kind = Object.values(kinds).find(({ plural }) => plural === resource);
  return `${kind?.short[0] ?? resource}/${name}`;
}

/** The plural, e.g. `pods`, for any name that kubectl accepts. */
export function pluralOf(word: string): string | undefined {
  return Object.values(kinds).find(({ short, plural }) => plural === word || short.includes(word))?.plural;
}

/** Pod conditions that add nothing to `Ready`. */
const derived = new Set(['ContainersReady', 'Initialized', 'PodReadyToStartContainers']);

/** Compares an event with the object's previous state. Pure. */
export function changeOf(event: EventEnvelope, previous: KubeObject | undefined): Change {
  const { data, id, time, changedby, redeliveryof } = event;
  const change = event.type.slice('io.quorate.kube.'.length) as Change['change'];
  const found = change === 'modified' && previous ? meaningful(previous, data) : begun(event);
  const by = change === 'deleted' ? '' : authorOf(changedby, found);
  return {
    type: 'change',
    time,
    object: nameOf(data),
    uid: data.metadata.uid ?? '',
    change,
    event: id,
    ...(by && { by }),
    ...(redeliveryof !== undefined && { redeliveryOf: redeliveryof }),
    differences: found,
  };
}

/** For an object with no previous state. Only a custom resource shows its spec. */
function begun({ data, type }: EventEnvelope): Difference[] {
  // A node has events only when it changes.
  if (data.kind === 'Node' && type === 'io.quorate.kube.modified')
    return differences({}, { ...(data['spec'] as object), ...(data['status'] as object) });
  const isAsked = type === 'io.quorate.kube.added' && kinds[data.kind] === undefined;
  return isAsked ? differences({}, data['spec'] ?? {}, ['spec']) : [];
}

function meaningful(before: KubeObject, after: KubeObject): Difference[] {
  const found = differences(withoutConditions(before), withoutConditions(after));
  return [...turned(conditionsOf(before), conditionsOf(after)), ...found].flatMap((difference) => {
    if (difference.path.at(-1) === 'deletionTimestamp')
      // The kubelet changes the timestamp once more when the containers have stopped.
      return difference.before === undefined ? [{ path: ['deletion'], after: 'asked for' }] : [];
    return difference.path.some(isNoise) ? [] : [difference];
  });
}

interface Condition {
  type: string;
  status?: string;
  reason?: string;
  message?: string;
}

const statusOf = (object: KubeObject) =>
  (object['status'] ?? {}) as { conditions?: Condition[]; placement?: object };

function withoutConditions(object: KubeObject): object {
  // The placement follows from the pods, which have their own events.
  const { conditions, placement, ...status } = statusOf(object);
  return { ...object, status };
}

const conditionsOf = (object: KubeObject) =>
  new Map((statusOf(object).conditions ?? []).map((condition) => [condition.type, condition]));

/** Conditions whose status or reason changed. */
function turned(before: Map<string, Condition>, after: Map<string, Condition>): Difference[] {
  return [...after.values()].flatMap(({ type, status, reason, message }): Difference[] => {
    const path = ['status', 'conditions', type];
    const was = before.get(type);
    // A new condition that is not True is noise.
    if (derived.has(type) || (was === undefined && status !== 'True')) return [];
    const note = [reason, message].filter(Boolean).join(': ');
    const reported = note === '' ? {} : { note };
    if (was?.status !== status)
      return [{ path, ...(was && { before: was.status }), after: status, ...reported }];
    if (was?.reason === reason) return [];
    return [
      { path: [...path, 'reason'], before: was?.reason, after: reason, ...(message && { note: message }) },
    ];
  });
}

/**
 * Of the field managers that wrote in the same second, those that can have made this change. `undefined` if uncertain.
 */
function authorOf(changedBy: string | undefined, found: Difference[]): string | undefined {
  const inStatus = found.filter(({ path }) => path[0] === 'status').length;
  const isMixed = inStatus > 0 && inStatus < found.length;
  if (changedBy === undefined || isMixed || found.every(({ path }) => path[0] === 'deletion'))
    return undefined;
  const names = changedBy.split(',').map((each) => each.split('/'));
  const fitting = names.filter(([, subresource]) => (subresource === 'status') === inStatus > 0);
  return fitting.map(([name]) => name).join(', ') || undefined;
}

/** A user created, deleted or edited the resource. */
export const isUserEdit = ({ change, differences: found }: Change): boolean =>
  change !== 'modified' || found.some(({ path }) => path[0] === 'spec' || path[0] === 'deletion');

/** A loss or failure. Progress is not a cause, because reconciles merely wait for it. */
export function isSetback({ change, differences: found }: Change): boolean {
  if (change !== 'modified') return change === 'deleted';
  return found.some(({ path, after }) => {
    const last = path.at(-1);
    if (path[0] === 'deletion' || last === 'restartCount' || last === 'terminated') return true;
    return last === 'phase' ? after === 'Failed' || after === 'Lost' : last === 'Ready' && after !== 'True';
  });
}
