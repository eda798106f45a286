import { eventSubject } from '../../libs/bus/subjects.ts';
import { messageOf } from '../../libs/errors/catalogue.ts';
import type { WatchableKube } from '../../libs/kube/client.ts';
import { type KubeObject, labels, resourceTypes } from '../../libs/kube/object.ts';
import { type Change, watchObjects } from '../../libs/kube/watch.ts';
import { nodeFact } from '../../libs/members/nodes/observe.ts';
import { wait } from '../../libs/service/backoff.ts';
import type { Log } from '../../libs/service/log.ts';
import type { Outage } from '../../libs/service/outage.ts';
import type { Delivery } from './delivery.ts';
import { type EventContext, eventOf } from './event.ts';

/** A node belongs to no cluster. When it is cordoned, lost or deleted, each cluster that has a member there gets an event. */

export interface NodeFollowing {
  kube: WatchableKube;
  context: EventContext;
  delivery: Delivery;
  log: Log;
  outage: Outage;
  signal: AbortSignal;
}

export async function followNodes(options: NodeFollowing): Promise<void> {
  const { kube, log, outage, signal } = options;
  const known = new Map<string, KubeObject>();
  for await (const change of watchObjects({ kube, type: resourceTypes.node, log, outage, signal })) {
    const changed = changesIn(change, known);
    while (changed.length > 0 && !signal.aborted) {
      try {
        await announce(changed, options);
        break;
      } catch (error) {
        log.debug({ reason: messageOf(error) }, "cannot publish a node's change; retrying");
        await wait(1000, signal);
      }
    }
  }
}

type NodeChange = ['modified' | 'deleted', KubeObject];

/** What of a node matters to a plan. Its status changes with every heartbeat, and lists all its images. */
function outlineOf(node: KubeObject): KubeObject {
  const { name, uid = '', resourceVersion = '' } = node.metadata;
  const { zone, cordoned = false, outOfService = false, ready } = nodeFact(node);
  const metadata = { name, uid, resourceVersion };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata,
    spec: { zone, cordoned, outOfService },
    status: { ready },
  };
}

const stateOf = ({ spec, status }: KubeObject): string => JSON.stringify([spec, status]);

/** Also updates `known`. A newly seen node is reported only if it has a problem. */
function changesIn(change: Change, known: Map<string, KubeObject>): NodeChange[] {
  if (change.type === 'listing') return [];
  const seen = change.type === 'listed' ? change.items : [change.object];
  const gone =
    change.type === 'listed'
      ? [...known.values()].filter(
          (node) => !seen.some(({ metadata }) => metadata.name === node.metadata.name),
        )
      : seen.filter(() => change.type === 'deleted').map(outlineOf);
  for (const { metadata } of gone) known.delete(metadata.name);
  const changed = (change.type === 'deleted' ? [] : seen).flatMap((node) => {
    const [before, now] = [known.get(node.metadata.name), outlineOf(node)];
    known.set(node.metadata.name, now);
    const { ready, cordoned, outOfService } = nodeFact(node);
    return (before ? stateOf(before) !== stateOf(now) : !ready || cordoned || outOfService) ? [now] : [];
  });
  return [
    ...gone.map((node): NodeChange => ['deleted', node]),
    ...changed.map((node): NodeChange => ['modified', node]),
  ];
}

async function announce(
  changes: NodeChange[],
  { kube, context, delivery, signal }: NodeFollowing,
): Promise<void> {
  const selector = { [labels.managedBy]: labels.managedByValue, [labels.member]: true } as const;
  const podsOn = async (name: string): Promise<KubeObject[]> =>
    (await kube.list(resourceTypes.pod, { labels: selector, fields: { 'spec.nodeName': name }, signal }))
      .items;
  // A Pending pod may be waiting for this node.
  const unscheduled = await podsOn('');
  const engines = [...context.engines.values()];
  for (const [type, node] of changes) {
    const object = node.metadata.name;
    const pods = [...(await podsOn(object)), ...unscheduled];
    const subjects = pods.flatMap(({ metadata: { namespace = '', labels: has = {} } }) => {
      const [engine = '', cluster = ''] = [has[labels.engine], has[labels.cluster]];
      if (!engines.includes(engine) || !/^[a-z0-9.-]+$/.test(cluster)) return [];
      return eventSubject({ kube: context.kube, engine, namespace, cluster, resource: 'nodes', object });
    });
    const event = eventOf(node, type, context, new Date());
    // The bus deduplicates by ID.
    for (const subject of new Set(subjects))
      await delivery.publish(subject, { ...event, id: `${event.id}/${subject}` }, signal);
  }
}
