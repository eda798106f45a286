import { labels } from '../../kube/object.ts';
import type { BackupFacts, BackupPodFact } from '../../members/backup/facts.ts';
import { progressPort } from '../../members/backup/job.ts';
import { sizeText } from '../../members/backup/size.ts';

/** How far an attempt is, or why it hangs. Pure. */

/** Every pod is unready at first. */
const startsWithinMs = 60_000;

function whySilent(pod: BackupPodFact, engine: string, isSnapshot: boolean, nowMs: number): string {
  const { name, phase, isUnready, createdAtMs } = pod;
  if (phase !== 'Running' || (isUnready && nowMs - createdAtMs < startsWithinMs))
    return `pod ${name} is starting`;
  if (isUnready)
    return `pod ${name} does not answer its readiness probe: it is starting or frozen, or its node is lost. If that lasts, the attempt is retried`;
  return (
    `pod ${name} is running, but Quorate's worker gets no answer on its port ${progressPort}, so its progress is unknown${isSnapshot ? ' and no VolumeSnapshot is cut' : ''}. ` +
    `The pod may have just finished. If the pod keeps running without an answer, let a NetworkPolicy admit Quorate's namespace to that port of the pods with the label ${labels.engine}=${engine}`
  );
}

export function progressText(
  pod: BackupPodFact,
  { progress }: BackupFacts,
  engine: string,
  isSnapshot: boolean,
  nowMs: number,
): string {
  if (!progress) return whySilent(pod, engine, isSnapshot, nowMs);
  const { doneBytes, expectedBytes, waitsFor } = progress;
  const of = expectedBytes === undefined ? '' : ` of about ${sizeText(expectedBytes)}`;
  return `${sizeText(doneBytes)}${of} copied${waitsFor ? `; no progress: waiting for ${waitsFor}` : ''}`;
}

/** The pod itself sees only a lost connection, and only once it next uses it. */
export function withGaveWay(
  message: string,
  pod: BackupPodFact | undefined,
  { cluster }: BackupFacts,
): string {
  const { atMs = 0, why } = (cluster.ok && cluster.value?.gaveWay) || {};
  // A pod's times are in whole seconds, and it may fail before the reason is recorded.
  const isOfAttempt = pod && atMs >= pod.createdAtMs && atMs < (pod.endedAtMs ?? Infinity) + 1000;
  return why && isOfAttempt ? `${message}. ${why}` : message;
}
