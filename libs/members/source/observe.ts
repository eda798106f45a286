import { controllerOf, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { lostNodeOf, readJobPod } from '../backup/job-pod.ts';
import { inheritedVariablesOf, ownImage, pollJobPod } from '../backup/observe.ts';
import { answer } from '../facts/answer.ts';
import type { Facts } from '../facts/facts.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import type { Rules } from '../rules.ts';
import { type Order, orderAnnotation, type SourceReport, sourcePodName, sourceReport } from './job.ts';
import { askedSource } from './pod.ts';

/** Reads the source pod of a cluster that has or had a source. A simulated pod is not queried. */
export async function observeSource(
  rules: Rules,
  { resource }: Pick<Facts, 'resource'>,
  context: ObserveContext,
  isSimulated: boolean,
): Promise<Pick<Facts, 'source'>> {
  const isRecorded = resource?.notes.state === 'recorded' && resource.notes.notes.source !== undefined;
  const asked = askedSource({ rules, spec: context.resource?.['spec'] ?? {} });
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
    const lost = report === null && lostNodeOf(pod);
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
