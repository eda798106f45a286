import { isDeepStrictEqual } from 'node:util';
import { isSameText } from '../../reconciler/secrets.ts';
import { isTooDeep } from '../../reconciler/spec-limits.ts';

/** A place where two JSON values differ. `before` or `after` is absent for an addition or removal. */
export interface Difference {
  /** Field names, and for a list of named items their names. */
  path: string[];
  before?: unknown;
  after?: unknown;
  /** Context, e.g. a condition's reason and message. */
  note?: string;
}

type Fields = Record<string, unknown>;

/** Fields whose changes are noise. */
const noisyFields = new Set([
  ...['resourceVersion', 'generation', 'observedGeneration', 'managedFields', 'creationTimestamp', 'uid'],
  ...['lastTransitionTime', 'lastUpdateTime', 'lastProbeTime', 'lastHeartbeatTime', 'startTime', 'startedAt'],
  ...['finishedAt', 'containerID', 'imageID', 'started', 'podIPs', 'hostIPs', 'hostIP', 'qosClass'],
  ...['containerId', 'ownerUid', 'sinceMs', 'runsSinceMs', 'endsByMs'],
  ...['kubectl.kubernetes.io/last-applied-configuration', 'disruptedPods', 'deletionGracePeriodSeconds'],
]);

export const isNoise = (name: string): boolean => noisyFields.has(name);

/** List items are matched by the first of these fields that all of them have. */
const identities = ['name', 'type', 'id', 'ip', 'port'];

/**
 * The differences of two JSON values, sorted by path. List items are matched by name, so that an insertion does not
 * shift the rest. An `Answer` is unwrapped, and a JSON string is parsed. Pure.
 */
export function differences(before: unknown, after: unknown, path: string[] = []): Difference[] {
  const [one, other] = listed(readable(before), readable(after));
  if (isDeepStrictEqual(one, other)) return [];
  if (typeof one === 'string' && typeof other === 'string' && isSameText(one, other)) return [];
  const [left, right] = [fieldsOf(one, other), fieldsOf(other, one)];
  if (left === undefined || right === undefined) return [difference(path, one, other)];
  const names = [...new Set([...Object.keys(left), ...Object.keys(right)])].sort();
  return names.flatMap((name) => differences(left[name], right[name], [...path, name]));
}

/** Treats a missing list as empty. */
function listed(one: unknown, other: unknown): [unknown, unknown] {
  if (one === undefined && Array.isArray(other)) return [[], other];
  if (other === undefined && Array.isArray(one)) return [one, []];
  return [one, other];
}

const difference = (path: string[], before: unknown, after: unknown): Difference => ({
  path,
  ...(before !== undefined && { before }),
  ...(after !== undefined && { after }),
});

/** Unwraps an `Answer` (libs/reconciler/contract.ts), and parses a JSON string. */
export function readable(value: unknown): unknown {
  if (typeof value === 'string' && value.startsWith('{')) {
    try {
      const report: unknown = JSON.parse(value);
      return isTooDeep(report) ? value : report;
    } catch {
      // It only looks like JSON.
      return value;
    }
  }
  if (!isFields(value) || typeof value['ok'] !== 'boolean') return value;
  return value['ok'] ? value['value'] : `${unanswered}${value['error']}`;
}

export const unanswered = 'no answer: ';

/** Whether `readable` produced this from a failed `Answer`. */
export function noAnswer(value: unknown): value is string {
  return typeof value === 'string' && value.startsWith(unanswered);
}

/** The value's parts by name, if both values can be compared part by part. */
function fieldsOf(value: unknown, other: unknown): Fields | undefined {
  if (isFields(value) && isFields(other)) return value;
  if (!Array.isArray(value) || !Array.isArray(other)) return undefined;
  if (value.length + other.length === 0) return undefined;
  const identity = identities.find((name) =>
    [...value, ...other].every((item) => isFields(item) && nameIn(item, name) !== undefined),
  );
  if (identity === undefined) return undefined;
  return Object.fromEntries(value.map((item) => [nameIn(item, identity), item]));
}

/** An empty name identifies nothing. */
function nameIn(item: Fields, identity: string): string | undefined {
  const name = item[identity];
  return typeof name === 'string' || typeof name === 'number' ? String(name) || undefined : undefined;
}

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
