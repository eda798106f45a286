import { controllerOf, type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { readJobPod, statusOf } from '../backup/job-pod.ts';
import { inheritedVariablesOf, ownImage, pollJobPod } from '../backup/observe.ts';
import { answer } from '../facts/answer.ts';
import type { Facts } from '../facts/facts.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import type { Rules } from '../rules.ts';
import { type Order, orderAnnotation, type SourceReport, sourcePodName, sourceReport } from './job.ts';

/** Reads the source pod of a cluster that has or had a source. A simulated pod is not queried. */
export async function observeSource(
  rules: Rules,
  { resource }: Pick<Facts, 'resource'>,
  context: ObserveContext,
  isSimulated: boolean,
): Promise<Pick<Facts, 'source'>> {
  const isRecorded = resource?.notes.state === 'recorded' && resource.notes.notes.source !== undefined;
  const { source: asked } = (context.resource?.['spec'] ?? {}) as { source?: unknown };
  return rules.source && (asked || isRecorded)
    ? observeSourcePod(context, isSimulated ? () => null : undefined)
    : {};
}

/** `simulated` stands in for the report of a running pod. */
export async function observeSourcePod(
  context: ObserveContext,
  simulated: ((order: Order) => SourceReport | null) | undefined,
): Promise<Pick<Facts, 'source'>> {
  const { key, kube, signal } = context;
  const source = await answer(async () => {
    const image = ownImage();
    const pod = await kube.get(resourceTypes.pod, key.namespace, sourcePodName(key.name), signal);
    if (!pod) return { pod: null, report: null, image };
    const fact = await readJobPod(pod, context);
    const { [madeForAnnotation]: madeFor = null, [orderAnnotation]: order = null } =
      pod.metadata.annotations ?? {};
    const report = simulated
      ? simulated(JSON.parse(order ?? '{}'))
      : fact.ip === null
        ? null
        : await pollJobPod(fact.ip, sourceReport, signal);
    const lost = report === null && isOnLostNode(pod) && { isOnLostNode: true as const };
    return {
      pod: {
        ...fact,
        ...lost,
        ...inheritedVariablesOf(pod),
        madeFor,
        order,
        ownerUid: controllerOf(pod)?.uid ?? null,
      },
      report,
      image,
    };
  });
  return { source };
}

/** The node controller clears only Ready. A kubelet would clear ContainersReady with it. */
function isOnLostNode(pod: KubeObject): boolean {
  const { conditions = [] } = statusOf(pod);
  const has = (wanted: string, value: string): boolean =>
    conditions.some(({ type, status }) => type === wanted && status === value);
  const { readinessGates } = (pod['spec'] ?? {}) as { readinessGates?: unknown[] };
  return has('Ready', 'False') && has('ContainersReady', 'True') && !readinessGates?.length;
}
