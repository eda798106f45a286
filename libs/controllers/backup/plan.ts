import type { ResourceDefinition } from '../../kube/definition.ts';
import { type BackupSpec, type BackupState, backupResource } from '../../members/backup/backup-resource.ts';
import type { BackupFacts, BackupPodFact, ClusterFact } from '../../members/backup/facts.ts';
import { clusterFolder, type Failed, type TakeJob, type Taken } from '../../members/backup/job.ts';
import type { Outcome } from '../../members/backup/last-outcome.ts';
import { deletePods, jobPod } from '../../members/backup/pod.ts';
import { sizeText } from '../../members/backup/size.ts';
import type { BackupNotes } from '../../members/backup/state.ts';
import { isoSeconds, timeName } from '../../members/backup/time-name.ts';
import type { CreateObject } from '../../members/steps/objects.ts';
import type { RecordNotes } from '../../members/steps/state.ts';
import { type Condition, labelsOf, type Plan, type Step } from '../../reconciler/contract.ts';

export const engineName = 'backup';

/** After so many attempts somebody has to look. */
const mostAttempts = 6;

/** How long to wait before another attempt, in milliseconds: 10 s, 50 s, 4 min, 21 min, 1.7 h. A store may be away for an hour. */
const pauseMs = (attempt: number): number => 2000 * 5 ** attempt;

/** For so long a pod may wait for its start, in milliseconds: for room on a node, for its image and for its Secrets. */
const longestStartMs = 10 * 60_000;

/** How soon to ask again how far it is, in milliseconds. */
const askAgainMs = 2000;
const lookAgainMs = 10_000;

/** The kind of resource that asks for a backup. */
export interface Asking {
  engine: string;
  resource: ResourceDefinition;
  /** The last one has ended, and it is time for another. */
  isDue?: boolean;
  /** What its pod is told beside the rest, or instead of it. */
  job?: Partial<TakeJob>;
  /** What is noted with each attempt. */
  notes?: Partial<BackupNotes>;
}

const own: Asking = { engine: engineName, resource: backupResource };

/** How a backup is made. Pure. The situations stand in order of precedence. */
export function plan(
  spec: BackupSpec | undefined,
  facts: BackupFacts,
  nowMs: number,
  asking: Asking = own,
): Plan {
  const { resource, cluster, pods, kinds } = facts;
  if (spec === undefined || resource === null) {
    // The garbage collector of Kubernetes takes its pod. What was kept stays where it is.
    return { reason: 'Gone', message: 'the resource is gone', steps: [], status: undefined };
  }
  const { notes } = resource;
  if (!pods.ok) return waiting('Unreadable', pods.error, askAgainMs);
  if (notes?.ended && !(asking.isDue && pods.value.length === 0)) return ended(notes, pods.value);
  if (!kinds.includes(spec.cluster.kind)) {
    const evidence = `spec.cluster.kind is "${spec.cluster.kind}"`;
    return {
      ...waiting('UnknownKind', evidence),
      blocked: {
        rule: 'backups can be made of clusters that Quorate runs, and that it knows how to copy',
        evidence,
        action: `name one of these kinds: ${kinds.join(', ')}`,
      },
    };
  }
  if (notes && !notes.ended) {
    const pod = pods.value.find(({ name }) => name === podName(asking, facts.name, notes.attempt));
    if (pod?.taken) return completed(facts, notes, pod, pod.taken, nowMs);
    if (pod && !pod.deleting && !['Failed', 'Succeeded'].includes(pod.phase) && !isStuck(pod, nowMs))
      return running(notes, pod, facts);
    const over = afterFailure(facts, notes, pod, nowMs);
    if (over) return over;
  }
  if (!cluster.ok) return waiting('Unreadable', cluster.error, askAgainMs);
  return begin(spec, facts, nowMs, asking);
}

const isStuck = ({ phase, createdAtMs }: BackupPodFact, nowMs: number): boolean =>
  phase === 'Pending' && nowMs - createdAtMs > longestStartMs;

const podName = ({ engine }: Asking, name: string, attempt: number): string => `${name}-${engine}-${attempt}`;

/** The next attempt: it is noted first, so that each has a folder and a pod of its own. */
function begin(spec: BackupSpec, facts: BackupFacts, nowMs: number, asking: Asking): Plan {
  const { resource, name, namespace, image } = facts;
  const cluster = facts.cluster.ok ? facts.cluster.value : null;
  const { kind, name: clusterName } = spec.cluster;
  const called = `${kind} ${clusterName}`;
  if (!cluster || !resource) return waiting('NoCluster', `there is no ${called} here`, lookAgainMs);
  // What a cluster encrypts leaves it encrypted, also for another place.
  const { to = cluster.place?.to, encryption = cluster.place?.encryption } = spec;
  if (!to) {
    const evidence = `neither this backup nor ${called} has a "to"`;
    return {
      ...waiting('NoPlace', evidence),
      blocked: {
        rule: 'a backup is kept where somebody says',
        evidence,
        action: `say it in spec.to of this backup, or in spec.backup.to of ${called}`,
      },
    };
  }
  if (cluster.hosts.length === 0) {
    const missing = spec.member ? `${spec.member} does not run` : `no member of ${called} is ready`;
    return waiting('NoMember', missing, askAgainMs);
  }
  const attempt = (resource.notes?.ended ? 0 : (resource.notes?.attempt ?? 0)) + 1;
  const about = { kind, namespace, name: clusterName, uid: cluster.uid };
  // Another of the same cluster may begin in the same second.
  const folder = `${clusterFolder(about)}/${timeName(nowMs)}-${resource.uid.slice(0, 4)}-${attempt}`;
  const source = { to, folder, isEncrypted: encryption !== undefined };
  const notes: BackupNotes = { ...source, attempt, ...(encryption && { encryption }), ...asking.notes };
  const { needed } = facts;
  const job = {
    ...takeJob(spec, cluster, source, about),
    ...(spec.keep !== undefined && needed?.length && { spared: needed }),
    ...asking.job,
  };
  const pod = jobPod({
    image,
    job,
    place: { to, encryption },
    command: 'take',
    clusterName: cluster.uid && clusterName,
    program: cluster.program,
    imagePullSecrets: cluster.imagePullSecrets,
    metadata: {
      name: podName(asking, name, attempt),
      namespace,
      labels: labelsOf({ engine: asking.engine, namespace, name }),
      ownerReferences: [ownerOf(asking, name, resource.uid)],
    },
  });
  const why = `backup of ${called}: attempt ${attempt}`;
  const stuck = facts.pods.ok ? facts.pods.value.filter(({ phase }) => phase === 'Pending') : [];
  const args: CreateObject = { type: 'pod', object: pod };
  return {
    ...waiting('Beginning', why, askAgainMs, 'Running'),
    steps: [
      note(resource, notes, `${why} is noted before it begins`),
      ...deletePods(stuck, 'it has never started, and must not any more'),
      {
        step: 'createPod',
        subject: pod.metadata.name,
        why: `pod ${pod.metadata.name}: makes the ${why}`,
        args,
      },
    ],
  };
}

const takeJob = (
  { keep, extra, member }: BackupSpec,
  { engine, hosts, tls }: ClusterFact,
  source: Pick<TakeJob, 'to' | 'folder' | 'isEncrypted'>,
  cluster: TakeJob['cluster'],
): TakeJob => ({
  ...source,
  engine,
  cluster,
  hosts,
  ...(member !== undefined && { isAlone: true as const }),
  ...(tls && { tls }),
  ...(keep !== undefined && { keep }),
  ...(extra && { extra }),
});

function ownerOf({ resource: { group, version, kind } }: Asking, name: string, uid: string) {
  return { apiVersion: `${group}/${version}`, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

function running(notes: BackupNotes, { name, trouble }: BackupPodFact, { progress }: BackupFacts): Plan {
  const size = progress && sizeText(progress.doneBytes);
  const of = progress?.expectedBytes === undefined ? '' : ` of some ${sizeText(progress.expectedBytes)}`;
  const message = trouble ?? (size === null ? `pod ${name} starts` : `${size}${of} copied`);
  const plan = waiting(trouble ? 'PodWaiting' : 'Copying', message, askAgainMs, 'Running');
  return {
    ...plan,
    about: [name],
    status: {
      conditions: [],
      ...plan.status,
      location: notes.folder,
      ...(progress && size !== null && { size, sizeBytes: progress.doneBytes }),
    },
  };
}

/** How it ended is noted before the pod goes that says so. */
function completed(
  facts: BackupFacts,
  notes: BackupNotes,
  { name }: BackupPodFact,
  complete: Taken,
  nowMs: number,
): Plan {
  const why = `pod ${name} has kept ${sizeText(complete.sizeBytes)}, and read it back`;
  return closing(facts, { ...notes, ended: { at: isoSeconds(nowMs), complete } }, why);
}

/** An attempt has failed: it is over, or there is a pause before the next. `undefined` where it is time for that. */
function afterFailure(
  facts: BackupFacts,
  notes: BackupNotes,
  pod: BackupPodFact | undefined,
  nowMs: number,
): Plan | undefined {
  const unsaid = pod && isStuck(pod, nowMs) ? 'did not start within 10 minutes' : 'ended without a word';
  const lost = pod
    ? `pod ${pod.name} ${[unsaid, pod.trouble].filter(Boolean).join(': ')}`
    : (notes.refused?.message ?? 'its pod was lost');
  const failure: Failed = pod?.failed ?? { code: 'UNEXPECTED', message: lost, retryable: true };
  const message = `attempt ${notes.attempt} failed: ${failure.message}`;
  if (!failure.retryable || notes.attempt >= mostAttempts) {
    return closing(facts, { ...notes, ended: { at: isoSeconds(nowMs), failed: failure } }, message);
  }
  const leftMs = (pod?.endedAtMs ?? notes.refused?.atMs ?? 0) + pauseMs(notes.attempt) - nowMs;
  return leftMs > 0 ? waiting('Retrying', message, leftMs, 'Running') : undefined;
}

/** What the step `tellCluster` is given. */
export interface TellCluster {
  kind: string;
  name: string;
  uid: string;
  of: 'backup' | 'drill';
  last: Outcome;
}

/** What the step `forgetBackups` is given: the folders of backups that are no longer kept. */
export interface ForgetBackups {
  folders: string[];
}

/** How it ended is told to its cluster first, and then noted: what is noted is never done again. */
function closing(facts: BackupFacts, notes: BackupNotes, why: string): Plan {
  const { resource, name } = facts;
  const cluster = facts.cluster.ok ? facts.cluster.value : null;
  if (!resource) throw new Error('a backup without its resource is never closed');
  const end = outcome(notes);
  const { at = '', complete } = notes.ended ?? {};
  const folders = complete?.deleted ?? [];
  const steps: Step[] = [];
  // A file of the database's own tools is no backup of the cluster that a drill could take.
  if (cluster?.uid && !notes.fileOf) {
    const { kind, name: subject, uid } = cluster;
    const last = { name, at, isComplete: complete !== undefined, message: end.message };
    const args: TellCluster = { kind, name: subject, uid, of: 'backup', last };
    steps.push({ step: 'tellCluster', subject, why: `${kind} ${subject}: is told of it`, args });
  }
  if (folders.length > 0) {
    const args: ForgetBackups = { folders };
    const forgotten = `${folders.length} older backup(s) are no longer kept, so their resources go`;
    steps.push({ step: 'forgetBackups', why: forgotten, args });
  }
  return { ...end, steps: [...steps, note(resource, notes, why)], requeueAfterMs: 100 };
}

function ended(notes: BackupNotes, pods: BackupPodFact[]): Plan {
  return { ...outcome(notes), steps: deletePods(pods, 'it has done its work') };
}

/** What there is to say of a backup that has ended. */
function outcome({ ended: end, folder }: BackupNotes): Omit<Plan, 'steps'> {
  const { complete, failed, at = '' } = end ?? {};
  const reason = complete ? 'Complete' : 'Failed';
  const tidied = complete?.trouble ? `; older ones could not be deleted: ${complete.trouble}` : '';
  const message = complete
    ? `${sizeText(complete.sizeBytes)} of ${complete.from} are kept, and were read back${tidied}`
    : (failed?.message ?? '');
  return {
    reason,
    message,
    status: {
      state: reason satisfies BackupState,
      location: folder,
      ...(complete && {
        size: sizeText(complete.sizeBytes),
        sizeBytes: complete.sizeBytes,
        clusterVersion: complete.version,
        completedAt: at,
      }),
      conditions: [
        condition('Complete', complete !== undefined, reason, message),
        condition('Failed', complete === undefined, reason, message),
      ],
    },
  };
}

const condition = (type: string, holds: boolean, reason: string, message: string): Condition => ({
  type,
  status: holds ? 'True' : 'False',
  reason,
  message,
});

const waiting = (
  reason: string,
  message: string,
  requeueAfterMs?: number,
  state: BackupState = 'Waiting',
): Plan => ({
  reason,
  message,
  steps: [],
  ...(requeueAfterMs !== undefined && { requeueAfterMs }),
  status: { state, conditions: [condition('Complete', false, reason, message)] },
});

function note(
  { uid, resourceVersion }: { uid: string; resourceVersion: string },
  notes: BackupNotes,
  why: string,
): Step {
  const args: RecordNotes<BackupNotes> = { uid, resourceVersion, notes };
  return { step: 'recordNotes', why, args };
}
