import type { BackupPodFact } from '../../members/backup/facts.ts';
import type { LoadJob } from '../../members/backup/job.ts';
import type { Origin } from '../../members/backup/origin.ts';
import { type JobPod, jobPod, sourceOf, tryAgain } from '../../members/backup/pod.ts';
import { type Asking, ownerOf } from '../../members/backup/restore-resource.ts';
import { amountOf } from '../../members/spec/quantity.ts';
import type { CreateObject } from '../../members/steps/objects.ts';
import { labelsOf, type Plan } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import { noteEnd } from './notes.ts';
import type { RestoreFacts } from './plan.ts';
import { failed, waiting } from './status.ts';

/** Before anything is touched, a pod reads the backup, or looks at least whether its log leads to the wanted moment. Pure. */

/** Of a restore that is there. */
export type Asked = Pick<RestoreFacts, 'namespace' | 'resource' | 'pods'> & { resource: object };

/** So long a restore may take until its backup is known to be whole, in milliseconds. What clients write after that is not replaced. */
const longestWaitMs = 24 * 3_600_000;

export interface Verifying extends Pick<JobPod, 'clusterName' | 'imagePullSecrets' | 'program'> {
  command: 'verify' | 'reach' | 'load';
  /** Where the same pod then loads it. */
  into?: LoadJob['into'];
  origin: Origin;
  /** How large the volume of each member is, as the spec says it; `undefined` if room is not checked. */
  size: string | undefined;
  /** What is true of the cluster where this fails, in a sentence. */
  untouched: string;
}

/** It is over. That is noted for good: else it would go on weeks later, as soon as the cluster is gone, or serves nobody for a moment. */
export const over = ({ resource }: Asked, reason: string, message: string): Plan => ({
  ...failed({ reason, message }),
  steps: [noteEnd(resource, message, { failed: { reason, message } })],
});

/** The pod that has found all well; or what there is to do and to say until then. */
export function verified(
  facts: Asked,
  { untouched, ...wanted }: Verifying,
  nowMs: number,
  asking: Asking,
): { pod: BackupPodFact } | { plan: Plan } {
  const plan = (decided: Plan) => ({ plan: decided });
  if (!facts.pods.ok) return plan(waiting('Unreadable', facts.pods.error));
  const name = wanted.into ? loaderName(facts.resource) : readerName(wanted, asking);
  const pod = facts.pods.value.find((each) => each.name === name);
  const isAtWork = pod !== undefined && !['Succeeded', 'Failed'].includes(pod.phase);
  const sinceMs = pod?.isVerified ? (pod.endedAtMs ?? 0) : facts.resource.createdAtMs;
  if (!isAtWork && nowMs - sinceMs > longestWaitMs) {
    const message = `${untouched}: a day has passed since this was asked for`;
    return plan(over(facts, 'TooLate', `${message}. To go back all the same, create another Restore`));
  }
  if (!pod) return plan(verify(facts, wanted, name, asking));
  if (pod.isVerified) return { pod };
  if (isAtWork) {
    const message = pod.trouble ?? `the backup is read first${wanted.into ? ', and then loaded' : ''}`;
    return plan({ ...waiting('Verifying', message, 'Running'), about: [pod.name] });
  }
  const { message, retryable } = pod.failed ?? {
    message: `pod ${pod.name} ended without a word`,
    retryable: true,
  };
  const evidence = `${untouched}: ${message}`;
  if (!retryable)
    return plan(over(facts, 'BackupUnfit', `${evidence}. Mend that, and create another Restore`));
  return plan({ ...waiting('Retrying', evidence), steps: tryAgain(pod, 'the backup is read again', nowMs) });
}

/** Of another backup, another pod tells. */
function readerName(
  { clusterName, origin: { folder, at } }: Omit<Verifying, 'untouched'>,
  { engine }: Asking,
) {
  const what = at === undefined ? [engine, folder] : [engine, folder, at];
  return `${clusterName}-verify-${digest(what).slice(0, 8)}`;
}

/** What a pod has loaded counts for the very request that made it, as that was then. */
export const loaderName = ({ name, uid, generation }: Asked['resource']): string =>
  `${name}-load-${digest([uid, generation]).slice(0, 8)}`;

function verify(
  { resource, namespace }: Asked,
  { origin, size, into, ...wanted }: Omit<Verifying, 'untouched'>,
  subject: string,
  asking: Asking,
): Plan {
  const roomBytes = amountOf(size ?? '');
  const job = {
    ...sourceOf(origin),
    ...(into && { into, notAfterMs: resource.createdAtMs + longestWaitMs }),
    ...(roomBytes !== undefined && { roomBytes }),
  };
  const object = jobPod({
    image: origin.image,
    job,
    place: origin,
    ...wanted,
    metadata: {
      name: subject,
      namespace,
      labels: labelsOf({ engine: asking.engine, namespace, name: resource.name }),
      ownerReferences: [ownerOf(resource, asking.resource)],
    },
  });
  const why = `pod ${subject}: reads the backup before anything is done with it`;
  const args: CreateObject = { type: 'pod', object };
  return { ...waiting('Verifying', why, 'Running'), steps: [{ step: 'createPod', subject, why, args }] };
}
