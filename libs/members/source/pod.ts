import type { KubeObject } from '../../kube/object.ts';
import { labelsOf, type Step } from '../../reconciler/contract.ts';
import { digest, sortedJson } from '../../reconciler/digest.ts';
import { type WrongHost, wrongHostIn } from '../adoption/facts.ts';
import { adoptionOf, obstaclesOf, otherPodsOf } from '../adoption/stage.ts';
import { inheritedIn } from '../backup/inherited.ts';
import { folders } from '../backup/job.ts';
import { hasDigestOf, lastingPod, retire } from '../backup/lasting-pod.ts';
import type { JobPod } from '../backup/pod.ts';
import { leads } from '../facts/nodes.ts';
import { hasEnded } from '../lifecycle/auxiliary.ts';
import { memberHost, memberNumber } from '../names.ts';
import { pvcSizeOf } from '../objects/made-with.ts';
import { ownerReference } from '../objects/owned.ts';
import { isStopped } from '../precedence/in-force.ts';
import { methodOf } from '../spec/adoption.ts';
import { dnsExpiredMs } from '../spec/dns.ts';
import { amountOf } from '../spec/quantity.ts';
import type { SourceSpec } from '../spec/source.ts';
import { isReopening, type SourceState } from '../state/source.ts';
import { hasBootstrapped } from '../state/stored.ts';
import { certificateFiles } from '../state/tls.ts';
import type { CreateObject, SetZone } from '../steps/actions/objects.ts';
import { sharedStep } from '../steps/builder.ts';
import { clientFiles } from '../tls/files.ts';
import { memberNumbers, type World } from '../world.ts';
import type { SourcePodFact } from './facts.ts';
import {
  companionFolder,
  type Order,
  orderAnnotation,
  orderFolder,
  type SourceJob,
  type SourceReport,
  sourcePodName,
} from './job.ts';

/**
 * Manages the source pod, `<cluster>-source`, which checks `spec.source`, replicates from it and cleans it up. plan.ts decides the
 * phases, and job.ts has the protocol. Pure.
 *
 * 1. The pod is created with a job: what to replicate from. Another job needs a new pod.
 * 2. An annotation of the pod holds its order: the phase to work on, and the members. The order changes without a new pod.
 * 3. `reportOf` returns the pod's report only if it is from a pod with the present job, and answers the present order.
 */

/**
 * `spec.source`, if the source pod works for it. An engine with `copiesSource` uses that pod only for an adoption, and otherwise
 * copies the source through a backup (backup/initial-data.ts).
 */
export function askedSource({ rules, spec }: Pick<World, 'rules' | 'spec'>): SourceSpec | undefined {
  const { source } = spec as { source?: SourceSpec };
  return rules.source && (!rules.copiesSource || source?.adopt) ? source : undefined;
}

/** Set if the host of an adoption is not known to lead to the adopted workload. */
const wrongHostOf = (
  { facts: { adoption } }: World,
  source: SourceSpec | undefined,
): WrongHost | undefined => (adoption?.ok ? wrongHostIn(adoption.value, source?.host) : undefined);

/**
 * The `spec.source` that is in force: the spec's, or else the recorded one. An edit may correct the address or the Secret. It cannot
 * turn a migration into a standby or an adoption, nor lead an adoption to another server.
 */
export function sourceIn(world: World): SourceSpec | undefined {
  const asked = askedSource(world);
  const stored = world.notes?.source?.spec;
  const kindOf = (source: SourceSpec | undefined) => (source?.standby ? 'standby' : methodOf(source?.adopt));
  const isRefused = kindOf(asked) !== kindOf(stored) || wrongHostOf(world, asked) !== undefined;
  return stored && isRefused ? stored : (asked ?? stored);
}

/**
 * Why no pod may connect to the source: its host may lead to another server. Once the source has passed the check, a deleted Service
 * is no reason. It leads to no server at all, and must not hold up a promotion.
 */
function whyNoPod(world: World): string | undefined {
  const wrong = wrongHostOf(world, sourceIn(world));
  return wrong?.isMissing && world.notes?.source ? undefined : wrong?.problem;
}

function otherPodsOrder(world: World): Partial<Order> {
  const otherPods = otherPodsOf(world).flatMap(({ name, ip }) => (ip === null ? [] : { name, ip }));
  return otherPods.length > 0 ? { otherPods } : {};
}

export const sourceId = ({ notes, cluster }: World): string =>
  notes?.source?.id ?? digest(cluster.uid).slice(0, 8);

/** `undefined` if the pod has nothing to do. */
function orderOf(world: World): Order | undefined {
  const { cluster, notes, pods, resource } = world;
  const isIdle = (isStopped(world) && !isReopening(notes?.source)) || resource.replacement;
  if (!sourceIn(world) || isIdle || whyNoPod(world)) return undefined;
  if (!notes?.source) {
    // No phase is recorded yet, so the pod checks the source. In an adoption that may change the source's settings, so the check waits
    // until the adopted objects were read and have no obstacle, such as a missing consent of their owner.
    const adoption = adoptionOf(world);
    const isRefused = adoption ? obstaclesOf(world, adoption).length > 0 : world.facts.adoption !== undefined;
    if (hasBootstrapped(notes) || isRefused) return undefined;
    // The server process that the pod may end, as adoption/restart.ts has recorded it on the source's workload.
    const [, sourceWorkload] = adoption?.workloads[0] ?? [];
    const endsRun = adoption?.adopt.restartSource && sourceWorkload?.restartedRun;
    return {
      phase: 'Checking',
      sinceMs: 0,
      members: [],
      ...(endsRun && { endsRun }),
      ...otherPodsOrder(world),
    };
  }
  const { phase, sinceMs, isForced, mayDiscard, position, demotedAt, wasReadOnly } = notes.source;
  if (!notes.formed || phase === 'Promoted') return undefined;
  const leading = pods.filter((pod) => leads(world, pod)).map(({ name }) => name);
  const number = memberNumber(cluster.name, notes.leader?.name ?? leading[0] ?? '');
  return {
    phase,
    sinceMs,
    isForced,
    mayDiscard,
    position,
    demotedAt,
    wasReadOnly,
    primary: number === undefined ? undefined : memberHost(cluster, number),
    members: memberNumbers(world).map((each) => memberHost(cluster, each)),
    ...fenceOrder(world, notes.source),
    ...otherPodsOrder(world),
  };
}

/** The part of the order that locks an adopted source's clients out during the cutover, or lets them in again after a failure. */
function fenceOrder(world: World, source: SourceState): Partial<Order> {
  const { pausedMs } = source.adoption ?? {};
  if (pausedMs === undefined) return {};
  if (isReopening(source)) return { reopens: true };
  // With a headless Service, clients may have the source's IP in a DNS cache. The source keeps running until that expires, and rejects
  // them at once. If its pod were gone, they would wait for a timeout.
  const isCached = adoptionOf(world)?.services.some(({ service }) => service.isHeadless) ?? true;
  return {
    pausedMs,
    ...(source.phase === 'CleaningUp' && isCached && { fencedUntilMs: source.sinceMs + dnsExpiredMs }),
  };
}

/** The pod's work: for `spec.source`, or a copy within the cluster, as in a major upgrade. */
export interface SourceTask extends Pick<SourceJob, 'source' | 'id' | 'version' | 'settings'> {
  order: Order;
}

function taskOf(world: World): SourceTask | undefined {
  const { rules, template, spec, resource } = world;
  const source = sourceIn(world);
  const order = orderOf(world);
  if (!source || !order)
    return isStopped(world) || resource.replacement ? undefined : rules.source?.ownTask?.(world);
  return {
    source,
    order,
    id: sourceId(world),
    version: template.version,
    settings: rules.source?.settings?.(spec) ?? {},
  };
}

function sourcePod(
  world: World,
  { source, order, id, version, settings }: SourceTask,
  image: string,
): KubeObject {
  const { rules, cluster, template, pods } = world;
  const { name, namespace } = cluster;
  const isCheck = order.phase === 'Checking';
  const { adopt } = source;
  const tls = isCheck ? undefined : clientFiles(pods, template.tls?.clients?.own);
  const companion = adopt && rules.source?.companion?.(world.spec);
  const job: SourceJob = {
    engine: rules.name,
    kind: rules.resource.kind,
    source: {
      ...source,
      port: source.port ?? template.ports.client,
      // The job has only the two settings of `adopt` below, so that an edit of its other fields does not recreate the pod.
      ...(adopt && { adopt: undefined }),
    },
    ...(adopt && {
      adoption: { isDump: adopt.method === 'dump', mayRestart: isCheck && adopt.restartSource === true },
    }),
    ...(companion && { companion }),
    id,
    version,
    settings,
    // Parsing puts the keys in a fixed order. The job's text is part of the pod's digest, so another order would recreate the pod.
    ...(tls && { tls: certificateFiles.parse(tls) }),
    ...(isCheck && { isCheck, roomBytes: amountOf(pvcSizeOf(template) ?? '') }),
  };
  const { program } = rules.source ?? {};
  const items = [{ path: 'order', fieldRef: { fieldPath: `metadata.annotations['${orderAnnotation}']` } }];
  const options: JobPod = {
    image,
    job,
    command: 'source',
    clusterName: name,
    place: source.archive ?? { to: {} },
    program: program === undefined ? undefined : { name: program, image: template.imageOf(template.version) },
    mounted: {
      [orderFolder]: { name: 'order', downwardAPI: { items } },
      ...(source.secret && { [folders.source]: { name: 'source', secret: { secretName: source.secret } } }),
      ...(companion?.secret && {
        [companionFolder]: { name: 'companion', secret: { secretName: companion.secret } },
      }),
    },
    metadata: {
      name: sourcePodName(name),
      namespace,
      labels: labelsOf({ engine: 'source', namespace, name }),
      ownerReferences: [ownerReference(rules, cluster)],
    },
  };
  return lastingPod(options, inheritedIn(world), { [orderAnnotation]: sortedJson(order) });
}

function wantedPod(world: World, { image }: SourcePodFact): KubeObject | undefined {
  const task = taskOf(world);
  return task && sourcePod(world, task, image);
}

/** Creates the pod, passes it the current order, and deletes it once it is outdated. */
export function sourceSteps(world: World): Step[] {
  const { source } = world.facts;
  if (!source?.ok) return [];
  const { pod } = source.value;
  const wanted = wantedPod(world, source.value);
  const subject = sourcePodName(world.cluster.name);
  const own = { subject, independent: true } as const;
  if (!pod) {
    // While the adopted objects cannot be read, it is unknown which server the source's host leads to.
    if (world.facts.adoption?.ok === false && orderOf(world)) return [];
    if (!wanted) return [];
    const args: CreateObject = { type: 'pod', object: wanted };
    const why = `pod ${subject}: ${orderOf(world) ? 'connects to spec.source' : 'copies and compares the data'}`;
    return [sharedStep('createPod', { ...own, why, args })];
  }
  if (pod.ownerUid !== world.cluster.uid) return [];
  const retiring = retire(world, pod, wanted, 'has finished');
  if (retiring.length > 0 || pod.deleting) return retiring;
  const order = wanted?.metadata.annotations?.[orderAnnotation] ?? '';
  if (pod.order === order) return [];
  const args: SetZone = { name: subject, uid: pod.uid, annotations: { [orderAnnotation]: order } };
  return [
    sharedStep('annotatePod', { ...own, why: `pod ${subject}: passing on the phase and the primary`, args }),
  ];
}

/** The pod's report on the current phase. Until there is one, `isPending` is set, and `problems`, `trouble` or `activity` says why. */
export function reportOf(world: World): Omit<SourceReport, 'phase' | 'sinceMs'> & { isPending?: true } {
  const { source } = world.facts;
  const { pod = null, report = null } = source?.ok ? source.value : {};
  const name = sourcePodName(world.cluster.name);
  const isPending = true;
  if (pod && pod.ownerUid !== world.cluster.uid)
    return { isPending, problems: [`pod ${name} does not belong to this cluster: delete or rename it`] };
  const refusal = whyNoPod(world);
  if (refusal) return { isPending, trouble: refusal };
  const order = taskOf(world)?.order;
  const isCurrentPod =
    pod && source?.ok && !hasEnded(pod) && hasDigestOf(wantedPod(world, source.value), pod);
  // `sinceMs` tells this attempt from an earlier one at the same phase.
  if (isCurrentPod && report && report.phase === order?.phase && report.sinceMs === order.sinceMs)
    return report;
  if (pod?.trouble) return { isPending, trouble: `pod ${name}: ${pod.trouble}` };
  return { isPending, activity: `waiting for ${order ? `pod ${name}` : 'the members'}` };
}
