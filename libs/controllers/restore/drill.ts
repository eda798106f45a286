import type { BackupPodFact } from '../../members/backup/facts.ts';
import type { Outcome } from '../../members/backup/last-outcome.ts';
import { jobPod, sourceOf, tryAgain } from '../../members/backup/pod.ts';
import { drillTimeoutMs, engineName, ownerOf } from '../../members/backup/restore-resource.ts';
import { hasEnded, jobVerdict } from '../../members/lifecycle/auxiliary.ts';
import type { ClusterBackup } from '../../members/spec/backup.ts';
import type { CreateObject } from '../../members/steps/actions/objects.ts';
import { sharedStep } from '../../members/steps/builder.ts';
import type { Counts } from '../../reconciler/backup.ts';
import { labelsOf, type Plan, type Step } from '../../reconciler/contract.ts';
import type { AnnotateCluster } from '../backup/plan.ts';
import { restoreStep } from './builder.ts';
import type { FoundSource, RestoreFacts, Target } from './plan.ts';
import { waiting } from './status.ts';
import type { Asked } from './verify.ts';

export interface DeleteRequest {
  name: string;
  uid: string;
}

/** The stages of a drill: verifying, downloading, unpacking, loading and reading. */
export interface DrillFact {
  /** Of those that have succeeded. */
  finishedAtMs: number[];
  runningSinceMs: number[];
  /** A much older drill that still uses the same cluster name. */
  earlier?: string;
}

/** For what cannot tell that it has stalled, such as a user's init container. */
const longestStageMs = 7 * 24 * 3_600_000;

/** A stage that began in time is left to finish, because it fails by itself once it stalls. Its retries extend nothing. */
function isOverdue(
  createdAtMs: number,
  drill: DrillFact | undefined,
  cluster: Target | undefined,
  reader: BackupPodFact | undefined,
  nowMs: number,
): boolean {
  const { finishedAtMs = [], runningSinceMs = [] } = drill ?? {};
  const dueMs = Math.max(createdAtMs, cluster?.createdAtMs ?? 0, ...finishedAtMs) + drillTimeoutMs;
  if (nowMs < dueMs) return false;
  if (nowMs >= dueMs + longestStageMs) return true;
  if (!cluster?.formed) return !runningSinceMs.some((ms) => ms < dueMs);
  // The pod that loaded the data is gone by now, so the read gets one attempt whenever it begins.
  if (!reader) return !cluster.members?.hosts.length;
  // It is not recreated while it is pending, which would move this deadline.
  return jobVerdict(reader, nowMs, { startByMs: reader.createdAtMs + drillTimeoutMs - 1 }).action !== 'keep';
}

/** Ends a drill: reports the result to the source cluster, and deletes everything that the drill created. */
export function drilled(facts: RestoreFacts, nowMs: number): Plan | undefined {
  const { resource, source, target, pods, drill } = facts;
  if (!resource || !source.ok || !target.ok || !pods.ok) return undefined;
  if (drill && !drill.ok) return waiting('Unreadable', drill.error);
  const found = target.value?.isOurs ? target.value : undefined;
  const end = (outcome: Omit<Outcome, 'name' | 'at'>, isReported = true): Plan => {
    const { name, uid } = resource;
    const at = `${new Date(nowMs).toISOString().slice(0, 19)}Z`;
    const { isComplete, message } = outcome;
    const last: Outcome = { name, at, ...outcome };
    const { kind = '', of = null } = 'kind' in source.value ? source.value : {};
    const forget: DeleteRequest = { name, uid };
    const steps: Step[] = [
      restoreStep('deleteRequest', {
        why: 'the drill has finished: deleting it and its cluster',
        args: forget,
      }),
    ];
    if (of && isReported) {
      const tell: AnnotateCluster = { kind, ...of, of: 'drill', last };
      steps.unshift(
        restoreStep('tellCluster', { subject: of.name, why: `${of.name}: ${message}`, args: tell }),
      );
    }
    return { ...waiting(isComplete ? 'Proven' : 'Refuted', message, 'Running'), steps };
  };
  const refuted = (message: string, isReported?: boolean) => end({ isComplete: false, message }, isReported);
  // A backup deleted by retention in the meantime has not failed the drill.
  if ('missing' in source.value) return refuted(source.value.missing, !source.value.isGone);
  if (drill?.value.earlier) return refuted(`the drill ${drill.value.earlier} is still running`, false);
  const unusable = !found && 'origin' in source.value && source.value.unusable;
  if (unusable) return refuted(`the backup cannot be restored: ${unusable.evidence}`);
  const unfit = found ? undefined : pods.value.find(({ failed }) => failed?.retryable === false)?.failed;
  if (unfit) return refuted(`the backup cannot be restored: ${unfit.message}`);
  if (found?.invalid) return refuted(`the spec of the restored cluster is invalid: ${found.invalid}`);
  if (found?.failure) return refuted(`the backup cannot be restored: ${found.failure}`);
  const reader = pods.value.find(({ name }) => name === readerName(resource));
  const isLate = isOverdue(resource.createdAtMs, drill?.value, found, reader, nowMs);
  if (!found?.formed || !('origin' in source.value))
    return isLate
      ? refuted(`the restored cluster did not become available within ${drillTimeoutMs / 3_600_000} h`)
      : undefined;
  if (reader?.counts) {
    // The counts are of the backup, and PITR may replay a DROP.
    const lost = found.restored?.at ? undefined : lostOf(source.value.counts, reader.counts);
    if (lost) return refuted(lost);
    const servedSeconds = Math.round((reader.createdAtMs - found.createdAtMs) / 1000);
    const all = textOf(reader.counts);
    const message = `the backup was restored, served within ${servedSeconds} s, and was read${all && `: ${all}`}${reader.checked ? `; ${reader.checked}` : ''}`;
    return end({ isComplete: true, message, servedSeconds });
  }
  const trouble = reader?.failed?.message ?? reader?.trouble ?? 'no member is ready';
  if (reader?.failed?.code === 'COPY_DIFFERS') return refuted(`the backup was restored, but ${trouble}`);
  if (isLate || reader?.failed?.retryable === false)
    return refuted(`the backup was restored, and could not be read: ${trouble}`);
  return reading({ ...facts, resource }, found, source.value, reader, nowMs);
}

const textOf = (counts: Counts): string =>
  Object.entries(counts)
    .map(([what, count]) => `${count} ${count === 1 ? what.replace(/s$/, '') : what}`)
    .join(', ');

/** One sentence on what the restored data lacks compared with the backup. */
function lostOf(noted: Counts = {}, restored: Counts): string | undefined {
  const lost = Object.keys(noted).filter(
    (what) => (restored[what] ?? Number.POSITIVE_INFINITY) < (noted[what] ?? 0),
  );
  if (lost.length === 0) return undefined;
  const [had, has] = [noted, restored].map((counts) =>
    textOf(Object.fromEntries(lost.map((what) => [what, counts[what] ?? 0]))),
  );
  return `the backup has at least ${had}, but the restored cluster has ${has}`;
}

const readerName = ({ name }: { name: string }): string => `${name}-read`;

/** Runs a pod that reads all data of the restored member, as a backup would. */
function reading(
  { resource, namespace }: Asked,
  { members, restored, mountsBackup }: Target,
  { origin: { image }, clusterSpec }: FoundSource,
  reader: BackupPodFact | undefined,
  nowMs: number,
): Plan {
  if (reader) {
    const isOver = hasEnded(reader);
    const message = reader.failed?.message ?? reader.trouble ?? 'reading the restored data';
    return {
      ...waiting('Reading', message, 'Running'),
      about: [reader.name],
      steps: isOver ? tryAgain(reader, 'retrying the read', nowMs) : [],
    };
  }
  if (!members || members.hosts.length === 0)
    return waiting('NoMember', 'no member is ready to be read', 'Running');
  const { engine, hosts, tls, program, imagePullSecrets, inherited, name: clusterName } = members;
  const subject = readerName(resource);
  const { backup } = (clusterSpec ?? {}) as { backup?: ClusterBackup };
  const object = jobPod({
    image,
    command: 'read',
    clusterName,
    program,
    imagePullSecrets,
    inherited,
    job: {
      engine,
      hosts,
      ...(tls && { tls }),
      ...(members.hasOnlyDumps && { isDump: true }),
      ...(restored && { backup: sourceOf(restored), queries: backup?.drillQueries }),
    },
    place: restored ?? { to: {} },
    beside: mountsBackup && labelsOf({ engine, namespace, name: clusterName }),
    metadata: {
      name: subject,
      namespace,
      labels: labelsOf({ engine: engineName, namespace, name: resource.name }),
      ownerReferences: [ownerOf(resource)],
    },
  });
  const why = `pod ${subject}: reads the restored data`;
  const args: CreateObject = { type: 'pod', object };
  return { ...waiting('Reading', why, 'Running'), steps: [sharedStep('createPod', { subject, why, args })] };
}
