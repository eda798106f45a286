import type { z } from 'zod';
import { controllerOf, type KubeObject, resourceTypes } from '../../kube/object.ts';
import { type Answer, labelsOf, type ObserveContext } from '../../reconciler/contract.ts';
import { jsonOf } from '../client/http.ts';
import { queryUnlessUnresponsive } from '../client/silence.ts';
import { answer } from '../facts/answer.ts';
import type { Facts } from '../facts/facts.ts';
import { ownImage } from '../facts/installation.ts';
import { addressOf } from '../names.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import { archiverPodName } from './archiving.ts';
import type { ArchiverFact, BackupPodFact, LoaderFact } from './facts.ts';
import { isInheritedVariable } from './inherited.ts';
import { finderKey } from './initial-data.ts';
import {
  type FillProgress,
  fillProgress,
  type LogProgress,
  logProgress,
  primaryAnnotation,
  progressPort,
} from './job.ts';
import { lostNodeOf, readJobPod } from './job-pod.ts';
import { loaderKey } from './pod.ts';
import { snapshotsOf, whyUnusable } from './snapshots/objects.ts';

/** Timeout for a pod's progress report. */
const answerTimeoutMs = 1000;

/** The pods that do this resource's work. */
export async function jobPodsOf(context: ObserveContext): Promise<BackupPodFact[]> {
  const { key, kube, signal } = context;
  const { items } = await kube.list(resourceTypes.pod, {
    namespace: key.namespace,
    labels: labelsOf(key),
    signal,
  });
  const facts = await Promise.all(items.map((pod) => readJobPod(pod, context)));
  return facts.sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Queries a loader pod's progress. */
export type PollLoader = (ip: string, signal: AbortSignal) => Promise<FillProgress | null>;

export const pollLoader: PollLoader = (ip, signal) => pollJobPod(ip, fillProgress, signal);

/** The loader pods of a cluster being restored. Without `ask`, as in simulations, they are not queried. */
export const observeLoaders =
  (ask?: PollLoader) =>
  async ({ resource }: Pick<Facts, 'resource'>, context: ObserveContext): Promise<Pick<Facts, 'loaders'>> => {
    if (!resource?.origin) return {};
    async function asked(pod: BackupPodFact): Promise<LoaderFact> {
      const progress = pod.phase === 'Running' && pod.ip && (await ask?.(pod.ip, context.signal));
      return progress ? { ...pod, progress } : pod;
    }
    const pods = () => jobPodsOf({ ...context, key: loaderKey(context.key) });
    return { loaders: await answer(async () => Promise.all((await pods()).map(asked))) };
  };

/** The pods that find or take the backup that a new cluster starts from, or compare it with its source. */
export async function observeFinders(
  context: ObserveContext,
  { resource }: Pick<Facts, 'resource'>,
): Promise<Pick<Facts, 'finders'>> {
  const { source, backup } = (context.resource?.['spec'] ?? {}) as {
    source?: unknown;
    backup?: { recover?: unknown };
  };
  const isCompared = resource?.notes.state === 'recorded' && resource.notes.notes.copyCheck;
  // Once the members have worked, the pod is long gone.
  const mayRecover = backup && backup.recover !== false && !resource?.rollout;
  if (!source && !mayRecover && !isCompared) return {};
  async function read() {
    const pods = await jobPodsOf({ ...context, key: finderKey(context.key) });
    const { folder } = pods.find(({ found, deleting }) => found?.fallback && !deleting)?.found ?? {};
    const snapshotsUnusable =
      folder && whyUnusable(folder, await snapshotsOf(folder, context), context.key.namespace);
    return { pods, image: ownImage(), ...(snapshotsUnusable && { snapshotsUnusable }) };
  }
  return { finders: await answer(read) };
}

/** Queries the archiver pod's progress. */
export type AskLog = (ip: string, signal: AbortSignal) => Promise<LogProgress | null>;

export const pollArchiver: AskLog = (ip, signal) => pollJobPod(ip, logProgress, signal);

/** Observes the cluster's log archiver. */
export const observeArchiver = (
  ask: AskLog | undefined,
  context: ObserveContext,
): Promise<Answer<ArchiverFact>> =>
  answer(async () => {
    const { key, kube, signal } = context;
    const image = ownImage();
    const pod = await kube.get(resourceTypes.pod, key.namespace, archiverPodName(key.name), signal);
    if (!pod) return { pod: null, said: null, image };
    const fact = await readJobPod(pod, context);
    const { [madeForAnnotation]: madeFor = null, [primaryAnnotation]: primary } =
      pod.metadata.annotations ?? {};
    const { uid, ip } = fact;
    const said =
      ip === null || !ask
        ? null
        : await queryUnlessUnresponsive(`${uid} ${ip}`, () => ask(ip, signal), Boolean);
    const ownerUid = controllerOf(pod)?.uid ?? null;
    const lost = said === null && lostNodeOf(pod);
    return {
      pod: {
        ...fact,
        ...lost,
        madeFor,
        ownerUid,
        ...(primary !== undefined && { primary }),
        ...inheritedVariablesOf(pod),
      },
      said,
      image,
    };
  });

/** What `hasVariables` compares with the spec. */
export function inheritedVariablesOf(pod: KubeObject): { env?: object[] } {
  const { containers } = pod['spec'] as { containers: { env?: { name: string }[] }[] };
  const env = containers.flatMap((each) => each.env ?? []).filter(isInheritedVariable);
  return env.length > 0 ? { env } : {};
}

export { ownImage };

/** What the pod says, if it says anything. */
export async function pollJobPod<MemberStatus>(
  ip: string,
  schema: z.ZodType<MemberStatus>,
  signal: AbortSignal,
): Promise<MemberStatus | null> {
  try {
    const timeout = AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)]);
    const reply = await fetch(`http://${addressOf(ip, progressPort)}/`, { signal: timeout });
    return schema.safeParse(await jsonOf(reply)).data ?? null;
  } catch {
    // The pod has just started or stopped. Progress is optional.
    return null;
  }
}
