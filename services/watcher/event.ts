import type { EventEnvelope } from '../../libs/bus/envelope.ts';
import { eventSubject } from '../../libs/bus/subjects.ts';
import { isError, messageOf } from '../../libs/errors/catalogue.ts';
import { controllerOf, type KubeObject, labels, type ResourceType } from '../../libs/kube/object.ts';
import type { Related } from '../../libs/reconciler/contract.ts';
import { redact } from './redact.ts';

export type ChangeType = 'added' | 'modified' | 'deleted';

/** Custom resources are all watched. Other kinds are selected by Quorate's label. */
export interface WatchedKind {
  type: ResourceType;
  /** The engine whose clusters these are. */
  engine?: string;
  /** The engines to whose clusters such an object may belong. */
  related?: ({ engine: string } & Omit<Related, 'resource'>)[];
}

/** What every event of one watcher has in common. */
export interface EventContext {
  kube: string;
  /** Engine names by `<group>/<kind>`. */
  engines: ReadonlyMap<string, string>;
  digestKey: string;
}

/**
 * The subject of an object's events, or the reason to dead-letter it. The owner reference decides. Labels count only
 * without one, because they are easily changed.
 */
export function placeOf(
  object: KubeObject,
  kind: WatchedKind,
  { kube, engines }: EventContext,
): { subject: string } | { reason: 'unlabelled' | 'bad-name'; detail: string } {
  const { name, namespace } = object.metadata;
  const { engine, cluster, home = namespace } = clusterOf(object, kind, engines);
  const unlabelled = (detail: string) => ({ reason: 'unlabelled', detail }) as const;
  if (home === undefined) return unlabelled('the object is in no namespace');
  if (kind.related && !cluster) return unlabelled('the object names no cluster of a known engine');
  if (!engine) return unlabelled(`the label ${labels.engine} is missing`);
  if (![...engines.values()].includes(engine))
    return unlabelled(`the label ${labels.engine} names no known engine`);
  if (!cluster) return unlabelled(`the label ${labels.cluster} is missing`);
  try {
    const resource = kind.type.plural;
    // Two namespaces may have an object of this name for one cluster. No name contains a colon.
    const unique = home === namespace ? name : `${namespace}:${name}`;
    return { subject: eventSubject({ kube, engine, namespace: home, cluster, resource, object: unique }) };
  } catch (error) {
    if (!isError(error, 'BUS_SUBJECT')) throw error;
    return { reason: 'bad-name', detail: messageOf(error) };
  }
}

function clusterOf(
  object: KubeObject,
  kind: WatchedKind,
  engines: EventContext['engines'],
): { engine?: string | undefined; cluster?: string | undefined; home?: string | undefined } {
  const { name, labels: given = {} } = object.metadata;
  if (kind.engine !== undefined) return { engine: kind.engine, cluster: name };
  if (kind.related) {
    const places = kind.related.map((each) => ({
      engine: each.engine,
      cluster: each.clusterOf(object),
      home: each.namespaceOf?.(object),
    }));
    return places.find(({ cluster }) => cluster !== undefined) ?? {};
  }
  const owner = controllerOf(object);
  const ofOwner = owner && engines.get(`${owner.apiVersion.split('/')[0]}/${owner.kind}`);
  if (ofOwner) return { engine: ofOwner, cluster: owner.name };
  return { engine: given[labels.engine], cluster: given[labels.cluster] };
}

/** The object is redacted. Every watcher derives the same ID. */
export function eventOf(
  object: KubeObject,
  type: ChangeType,
  { kube, digestKey }: EventContext,
  now: Date,
): EventEnvelope {
  const changedby = lastChangeOf(object).by;
  return {
    specversion: '1.0',
    id: `${versionOf(object)}/${type}`,
    source: `quorate/watcher/${kube}`,
    type: `io.quorate.kube.${type}`,
    time: now.toISOString(),
    datacontenttype: 'application/json',
    // managedFields do not record a deletion.
    ...(changedby !== '' && type !== 'deleted' && { changedby }),
    data: redact(object, digestKey),
  };
}

/**
 * The last writers from `managedFields`, e.g. `kubectl-patch` or `quorate/status`. Timestamps have whole seconds, so
 * there may be several, separated by commas.
 */
export function lastChangeOf({ metadata }: KubeObject): { by: string; atMs: number | undefined } {
  const entries = (metadata.managedFields ?? []) as {
    manager?: string;
    subresource?: string;
    time?: string;
  }[];
  const latest =
    entries
      .map(({ time = '' }) => time)
      .sort()
      .at(-1) ?? '';
  const names = entries
    .filter(({ manager, time }) => manager !== undefined && time === latest)
    .map(({ manager, subresource }) => [manager, subresource].filter(Boolean).join('/'));
  const atMs = Date.parse(latest);
  return { by: [...new Set(names)].sort().join(','), atMs: Number.isNaN(atMs) ? undefined : atMs };
}

/** A deletion event for an object that disappeared while unwatched. */
export function vanishedEventOf(last: EventEnvelope, context: EventContext, now: Date): EventEnvelope {
  return { ...eventOf(last.data, 'deleted', context, now), data: last.data };
}

/** One state of one object: `<uid>/<resourceVersion>`. */
export function versionOf({ metadata }: KubeObject): string {
  return `${metadata.uid}/${metadata.resourceVersion}`;
}

export function isDeletion(event: EventEnvelope): boolean {
  return event.type === 'io.quorate.kube.deleted';
}
