import { QuorateError } from '../errors/catalogue.ts';
import type { ClusterKey } from '../kube/key.ts';

/** The parts of an event's subject. */
export interface EventParts {
  kube: string;
  engine: string;
  namespace: string;
  /** The name of the cluster's custom resource. */
  cluster: string;
  /** The object's kind as in API paths, e.g. `pods`. */
  resource: string;
  object: string;
}

const eventsPrefix = 'quorate.events';
/** A separate prefix, so that the last event of a subject remains the object's latest state. */
const redeliveredPrefix = 'quorate.redelivered';
const decisionsPrefix = 'quorate.decisions';
const deadPrefix = 'quorate.dead';

/** The subjects of each stream. */
export const allSubjects = {
  events: [`${eventsPrefix}.>`, `${redeliveredPrefix}.>`],
  decisions: [`${decisionsPrefix}.>`],
  dead: [`${deadPrefix}.>`],
} as const;

/**
 * `quorate.events.<kube>.<engine>.<namespace>.<cluster>.<resource>.<object>`. NATS separates by dots, so a
 * dot inside a name becomes `_`, which no Kubernetes name contains; `parseEventSubject` turns it back.
 * Throws BUS_SUBJECT where a part is empty or has a character that NATS gives a meaning.
 */
export function eventSubject(parts: EventParts): string {
  return [eventsPrefix, ...tokensOf(parts)].join('.');
}

/** As `eventSubject`, for a manual redelivery. */
export function redeliveredSubject(parts: EventParts): string {
  return [redeliveredPrefix, ...tokensOf(parts)].join('.');
}

const tokensOf = ({ kube, engine, namespace, cluster, resource, object }: EventParts): string[] =>
  [kube, engine, namespace, cluster, resource, object].map(token);

/** Also parses a redelivery's subject. `undefined` for any other. */
export function parseEventSubject(subject: string): EventParts | undefined {
  const prefix = subject.startsWith(redeliveredPrefix) ? redeliveredPrefix : eventsPrefix;
  const [kube, engine, namespace, cluster, resource, object, ...rest] = tokensAfter(prefix, subject);
  if (!kube || !engine || !namespace || !cluster || !resource || !object || rest.length > 0) return undefined;
  return { kube, engine, namespace, cluster, resource, object };
}

/** `quorate.decisions.<kube>.<engine>.<namespace>.<cluster>`; throws BUS_SUBJECT as `eventSubject` does. */
export function decisionSubject(kube: string, key: ClusterKey): string {
  return [decisionsPrefix, ...[kube, key.engine, key.namespace, key.name].map(token)].join('.');
}

/**
 * Usage samples share the stream of decisions. `_usage` is not a valid cluster ID, so no decision filter matches it.
 */
export const usageSubject = (kube: string): string => `${decisionsPrefix}._usage.${token(kube)}`;

/** No stream stores it. */
export const workersSubject = (kube: string): string => `quorate.workers.${token(kube)}`;

/** `undefined` for any other subject. */
export function parseDecisionSubject(subject: string): { kube: string; key: ClusterKey } | undefined {
  const [kube, engine, namespace, name, ...rest] = tokensAfter(decisionsPrefix, subject);
  if (!kube || !engine || !namespace || !name || rest.length > 0) return undefined;
  return { kube, key: { engine, namespace, name } };
}

/** `quorate.dead.<reason>` */
export function deadSubject(reason: string): string {
  return `${deadPrefix}.${token(reason)}`;
}

/** All events of a Kubernetes cluster, or of one database cluster. */
export function eventFilter(kube: string, key?: ClusterKey): string {
  return `${eventsPrefix}.${clusterTokens(kube, key)}.>`;
}

export function redeliveredFilter(kube: string, key?: ClusterKey): string {
  return `${redeliveredPrefix}.${clusterTokens(kube, key)}.>`;
}

const clusterTokens = (kube: string, key: ClusterKey | undefined): string =>
  [kube, ...(key ? [key.engine, key.namespace, key.name] : [])].map(token).join('.');

/** The events of one object, whatever its cluster. */
export function objectFilter(kube: string, namespace: string, resource: string, object: string): string {
  return [eventsPrefix, token(kube), '*', token(namespace), '*', token(resource), token(object)].join('.');
}

export function decisionFilter(kube: string, key?: ClusterKey): string {
  return key === undefined ? `${decisionsPrefix}.${token(kube)}.>` : decisionSubject(kube, key);
}

/** Excludes the usage samples in the same stream. */
export const allDecisionsFilter = `${decisionsPrefix}.*.*.*.*`;

function token(name: string): string {
  if (name === '' || /[\s*>_]/.test(name)) {
    throw new QuorateError('BUS_SUBJECT', JSON.stringify(name), { name });
  }
  return name.replaceAll('.', '_');
}

function tokensAfter(prefix: string, subject: string): string[] {
  if (!subject.startsWith(`${prefix}.`)) return [];
  return subject
    .slice(prefix.length + 1)
    .split('.')
    .map((part) => part.replaceAll('_', '.'));
}
