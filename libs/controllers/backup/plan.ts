import { isDeepStrictEqual } from 'node:util';
import type { ResourceDefinition } from '../../kube/definition.ts';
import { type BackupSpec, type BackupState, backupResource } from '../../members/backup/backup-resource.ts';
import type { BackupFacts, BackupPodFact, ClusterFact, MemberVolume } from '../../members/backup/facts.ts';
import { inheritedDigest } from '../../members/backup/inherited.ts';
import { type BackupJob, clusterFolder, type Failed, type Taken } from '../../members/backup/job.ts';
import type { Outcome } from '../../members/backup/last-outcome.ts';
import { deletePods, jobPod } from '../../members/backup/pod.ts';
import { sizeText } from '../../members/backup/size.ts';
import { isSnapshotFolder, snapshotInfix } from '../../members/backup/snapshots/names.ts';
import type { StoredBackup } from '../../members/backup/state.ts';
import { isoSeconds, timeName } from '../../members/backup/time-name.ts';
import { jobVerdict } from '../../members/lifecycle/auxiliary.ts';
import type { Verdict } from '../../members/lifecycle/verdict.ts';
import { madeForAnnotation } from '../../members/objects/made-with.ts';
import type { CreateObject } from '../../members/steps/actions/objects.ts';
import type { RecordState } from '../../members/steps/actions/state.ts';
import {
  type Condition,
  type ConditionType,
  labelsOf,
  type Plan,
  type Reason,
  type Step,
} from '../../reconciler/contract.ts';
import { counted } from '../../reconciler/counted.ts';
import { backupStep } from './builder.ts';
import { backupJob, isOwnDestination, typeOf } from './job.ts';
import { progressText, withGaveWay } from './progress.ts';
import { reportVolume, snapshotting } from './snapshots.ts';

export const engineName = 'backup';

const maxAttempts = 6;

/** Backoff between attempts: 10 s, 50 s, 4 min, 21 min, 1.7 h. It outlasts a storage outage of an hour. */
const pauseMs = (attempt: number): number => 2000 * 5 ** attempt;

/** How long a pod may wait for scheduling, its image and its Secrets. */
const longestStartMs = 10 * 60_000;

const askAgainMs = 2000;
const lookAgainMs = 10_000;

/** The kind of resource that asks for a backup. */
export interface Asking {
  engine: string;
  resource: ResourceDefinition;
  /** The previous backup has finished, and the next is due. */
  isDue?: boolean;
  /** Overrides for the pod's job. */
  job?: Partial<BackupJob>;
  /** Extra state to record with each attempt. */
  notes?: Partial<StoredBackup>;
}

const own: Asking = { engine: engineName, resource: backupResource };

/** Pure. The situations are in order of precedence. */
export function plan(
  spec: BackupSpec | undefined,
  facts: BackupFacts,
  nowMs: number,
  asking: Asking = own,
): Plan {
  const { resource, cluster, pods, kinds } = facts;
  if (spec === undefined || resource === null) {
    // Kubernetes garbage-collects the pod. The stored files remain.
    return { reason: 'Gone', message: 'the resource no longer exists', steps: [], status: undefined };
  }
  const { notes } = resource;
  if (!pods.ok) return waiting('Unreadable', pods.error, askAgainMs);
  if (notes?.ended && !(asking.isDue && pods.value.length === 0)) return ended(notes, pods.value);
  if (!kinds.includes(spec.cluster.kind)) {
    const evidence = `spec.cluster.kind is "${spec.cluster.kind}"`;
    return {
      ...waiting('UnknownKind', evidence),
      blocked: {
        rule: 'a Backup needs a cluster kind that supports backups',
        evidence,
        action: `name one of these kinds: ${kinds.join(', ')}`,
      },
    };
  }
  if (notes && !notes.ended) {
    const pod = pods.value.find(({ name }) => name === podName(asking, facts.name, notes.attempt));
    if (pod?.taken) return completed(facts, notes, pod, pod.taken, nowMs);
    const { action, cause } = pod ? verdictOn(pod, facts, nowMs) : {};
    if (cause === 'outdatedAndDown') return begin(spec, facts, nowMs, asking);
    if (pod && !pod.deleting && action === 'keep')
      return awaitingSnapshots(spec, notes, pod, facts) ?? running(notes, pod, facts, nowMs, asking);
    const over = afterFailure(facts, notes, pod, nowMs);
    if (over) return over;
  }
  if (!cluster.ok) return waiting('Unreadable', cluster.error, askAgainMs);
  return begin(spec, facts, nowMs, asking);
}

/** The last attempt is not given up for an edit of the cluster's `spec.pod`. */
function verdictOn(pod: BackupPodFact, { cluster, resource }: BackupFacts, nowMs: number): Verdict {
  const mayRetry = (resource?.notes?.attempt ?? 0) < maxAttempts;
  const wanted = mayRetry && cluster.ok && cluster.value && inheritedDigest(cluster.value.inherited);
  const isCurrent = wanted && pod.madeFor ? pod.madeFor === wanted : undefined;
  return jobVerdict(pod, nowMs, { isCurrent, startByMs: pod.createdAtMs + longestStartMs });
}

const podName = ({ engine }: Asking, name: string, attempt: number): string => `${name}-${engine}-${attempt}`;

/** Each attempt is recorded first, so that it gets its own directory and pod. */
function begin(spec: BackupSpec, facts: BackupFacts, nowMs: number, asking: Asking): Plan {
  const { resource, name, namespace, image } = facts;
  const cluster = facts.cluster.ok ? facts.cluster.value : null;
  const { kind, name: clusterName } = spec.cluster;
  const called = `${kind} ${clusterName}`;
  if (!cluster || !resource)
    return waiting('NoCluster', `${called} does not exist in this namespace`, lookAgainMs);
  // The cluster's encryption also applies to other destinations.
  const { to = cluster.place?.to, encryption = cluster.place?.encryption } = spec;
  if (!to) {
    const evidence = `neither this Backup nor ${called} sets a destination`;
    return {
      ...waiting('NoPlace', evidence),
      blocked: {
        rule: 'a backup needs a destination',
        evidence,
        action: `set spec.to of this Backup, or spec.backup.to of ${called}`,
      },
    };
  }
  // The kinds of the archived operators write a plain file, and have no field for a key.
  if (asking === own && !encryption && needsWaiver(spec, cluster, resource.notes)) return unencrypted(called);
  if (cluster.hosts.length === 0) {
    const missing = spec.member ? `${spec.member} is not running` : `no member of ${called} is ready`;
    return waiting('NoMember', missing, askAgainMs);
  }
  if (cluster.awaitsMembers)
    return waiting(
      'NoMember',
      `${called} cannot spare a member for a physical backup until it has reached its size`,
      lookAgainMs,
    );
  const attempt = (resource.notes?.ended ? 0 : (resource.notes?.attempt ?? 0)) + 1;
  const about = { kind, namespace, name: clusterName, uid: cluster.uid };
  const isSnapshot = typeOf(spec, cluster) === 'snapshot' && !asking.job?.fileOf;
  // Another backup of the same cluster may start in the same second.
  const folder = `${clusterFolder(about)}/${timeName(nowMs)}${isSnapshot ? snapshotInfix : ''}-${resource.uid.slice(0, 4)}-${attempt}`;
  const source = { to, folder, isEncrypted: encryption !== undefined };
  const volume = volumeFor(cluster, facts, asking);
  const chosen = volume && { volumeOf: volume.host };
  const notes: StoredBackup = {
    ...source,
    attempt,
    ...(encryption && { encryption }),
    ...chosen,
    ...(spec.schedule !== undefined && { schedule: spec.schedule }),
    ...(cluster.traits?.inert && { wasInert: true }),
    ...asking.notes,
  };
  const { needed, snapshotRefusal: message } = facts;
  if (message) {
    const failed: Failed = { code: 'CONFIG_INVALID', message, retryable: false };
    return closing(facts, { ...notes, ended: { at: isoSeconds(nowMs), failed } }, message);
  }
  const job = {
    ...backupJob(spec, cluster, source, about),
    ...(spec.keep !== undefined && needed?.length && { spared: needed }),
    ...chosen,
    ...asking.job,
  };
  const pod = jobPod({
    image,
    job,
    place: { to, encryption },
    command: 'take',
    clusterName: cluster.uid && clusterName,
    program: cluster.program,
    volume,
    ...(isSnapshot && { mounted: reportVolume }),
    imagePullSecrets: cluster.imagePullSecrets,
    inherited: cluster.inherited,
    metadata: {
      name: podName(asking, name, attempt),
      namespace,
      labels: labelsOf({ engine: asking.engine, namespace, name }),
      annotations: { [madeForAnnotation]: inheritedDigest(cluster.inherited) },
      ownerReferences: [ownerOf(asking, name, resource.uid)],
    },
  });
  const why = `backup of ${called}: attempt ${attempt}`;
  const stuck = facts.pods.ok ? facts.pods.value.filter(({ phase }) => phase === 'Pending') : [];
  const args: CreateObject = { type: 'pod', object: pod };
  return {
    ...waiting('Beginning', why, askAgainMs, 'Running'),
    steps: [
      note(resource, notes, `${why} is recorded before it starts`),
      ...deletePods(stuck, 'it never started, and its attempt is over'),
      backupStep('createPod', {
        subject: pod.metadata.name,
        why: `pod ${pod.metadata.name}: runs the ${why}`,
        args,
      }),
    ],
  };
}

/** The cluster's spec decides for its own destination. A backup that an earlier release has begun is retried as it began. */
function needsWaiver(
  { to, allowUnencryptedBackups }: BackupSpec,
  cluster: ClusterFact,
  begun: StoredBackup | null,
): boolean {
  if (!to || to.claim || allowUnencryptedBackups || isOwnDestination(cluster, to)) return false;
  return !(begun && !begun.isEncrypted && isDeepStrictEqual(begun.to, to));
}

function unencrypted(cluster: string): Plan {
  const evidence = `spec.to is a bucket, and neither this Backup nor ${cluster} sets encryption`;
  return {
    ...waiting('InvalidSpec', evidence, lookAgainMs),
    blocked: {
      rule: 'what is less safe is chosen by name',
      evidence,
      action: 'set spec.encryption, or accept "unencrypted backups" with spec.allowUnencryptedBackups: true',
    },
  };
}

/** A retry stays with its member, whose chunks are partly stored. It moves on if the member or its node was the problem. */
function volumeFor(
  { volumes = [] }: ClusterFact,
  facts: BackupFacts,
  asking: Asking,
): MemberVolume | undefined {
  const { volumeOf, attempt = 0 } = facts.resource?.notes ?? {};
  const pods = facts.pods.ok ? facts.pods.value : [];
  const last = pods.find(({ name }) => name === podName(asking, facts.name, attempt));
  const movesOn = last?.phase === 'Pending' || last?.failed?.code === 'BACKUP_MEMBER_UNFIT';
  return volumes[volumes.findIndex(({ host }) => host === volumeOf) + Number(movesOn)] ?? volumes[0];
}

function ownerOf({ resource: { group, version, kind } }: Asking, name: string, uid: string) {
  return { apiVersion: `${group}/${version}`, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

function running(
  notes: StoredBackup,
  pod: BackupPodFact,
  facts: BackupFacts,
  nowMs: number,
  { engine }: Asking,
): Plan {
  const [{ name, trouble }, { progress }] = [pod, facts];
  const size = progress && sizeText(progress.doneBytes);
  const message =
    trouble ??
    withGaveWay(progressText(pod, facts, engine, isSnapshotFolder(notes.folder), nowMs), pod, facts);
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

function awaitingSnapshots(
  spec: BackupSpec,
  notes: StoredBackup,
  pod: BackupPodFact,
  facts: BackupFacts,
): Plan | undefined {
  const { snapshotting: fact, progress } = facts;
  if (!fact) return undefined;
  if (!fact.ok) return waiting('Unreadable', fact.error, askAgainMs, 'Running');
  const { message, steps } = snapshotting({ spec, facts, notes, pod }, fact.value);
  // The member is held until the cut.
  const isUrgent = steps.length > 0 || progress?.snapshot?.stage === 'cutting';
  const plan = waiting(
    'Snapshotting',
    withGaveWay(message, pod, facts),
    isUrgent ? 500 : askAgainMs,
    'Running',
  );
  return {
    ...plan,
    steps,
    about: [pod.name],
    status: { conditions: [], ...plan.status, location: notes.folder },
  };
}

/** Records the result before deleting the pod that reports it. */
function completed(
  facts: BackupFacts,
  notes: StoredBackup,
  { name }: BackupPodFact,
  complete: Taken,
  nowMs: number,
): Plan {
  const why = `pod ${name} has stored ${complete.snapshots ? 'the manifest' : `and verified ${sizeText(complete.sizeBytes)}`}`;
  return closing(facts, { ...notes, ended: { at: isoSeconds(nowMs), complete } }, why);
}

/** After a failed attempt, gives up or backs off. `undefined` once the next attempt is due. */
function afterFailure(
  facts: BackupFacts,
  notes: StoredBackup,
  pod: BackupPodFact | undefined,
  nowMs: number,
): Plan | undefined {
  const unsaid =
    pod && verdictOn(pod, facts, nowMs).cause === 'neverStarts'
      ? 'did not start within 10 minutes'
      : 'exited without a termination message';
  const lost = pod
    ? `pod ${pod.name} ${[unsaid, pod.trouble].filter(Boolean).join(': ')}`
    : (notes.refused?.message ?? 'its pod was lost');
  const reported: Failed = pod?.failed ?? { code: 'UNEXPECTED', message: lost, retryable: true };
  const failure = { ...reported, message: withGaveWay(reported.message, pod, facts) };
  const message = `attempt ${notes.attempt} failed: ${failure.message}`;
  if (!failure.retryable || notes.attempt >= maxAttempts) {
    return closing(facts, { ...notes, ended: { at: isoSeconds(nowMs), failed: failure } }, message);
  }
  const leftMs = (pod?.endedAtMs ?? notes.refused?.atMs ?? 0) + pauseMs(notes.attempt) - nowMs;
  if (leftMs <= 0) return undefined;
  const readySinceMs = facts.cluster.ok ? facts.cluster.value?.readySinceMs : null;
  // The last backoff stays whole, so that a flapping cluster cannot use up the attempts during a storage outage.
  if (!pod || notes.attempt === maxAttempts - 1) return waiting('Retrying', message, leftMs, 'Running');
  // The attempt may have failed only because members were down. No event reports their return.
  if (readySinceMs && readySinceMs > pod.createdAtMs) return undefined;
  return waiting('Retrying', message, Math.min(leftMs, lookAgainMs), 'Running');
}

export interface AnnotateCluster {
  kind: string;
  name: string;
  uid: string;
  of: 'backup' | 'drill';
  last: Outcome;
}

/** The directories of expired backups. */
export interface ForgetBackups {
  folders: string[];
}

/** Reports the result to the cluster before recording it, because recorded work is never repeated. */
function closing(facts: BackupFacts, notes: StoredBackup, why: string): Plan {
  const { resource, name } = facts;
  const cluster = facts.cluster.ok ? facts.cluster.value : null;
  if (!resource) throw new Error('its Backup was deleted');
  const end = outcome(notes);
  const { at = '', complete, failed } = notes.ended ?? {};
  const folders = (complete ?? failed)?.deleted ?? [];
  const steps: Step[] = [];
  // A drill cannot restore a file in the database tools' own format.
  if (cluster?.uid && !notes.fileOf) {
    const { kind, name: subject, uid } = cluster;
    const { damage, pitrSince } = (isOwnDestination(cluster, notes.to) && complete) || {};
    const last = {
      name,
      at,
      isComplete: complete !== undefined,
      message: end.message,
      ...(damage !== undefined && { damage }),
      ...(pitrSince && { pitrSince }),
      ...(notes.schedule !== undefined && { schedule: notes.schedule }),
      ...(complete && { stored: { folder: notes.folder, claim: notes.to.claim?.name } }),
      ...(notes.wasInert && { wasInert: notes.wasInert }),
      ...(complete?.damagedMember && { damagedMember: complete.damagedMember }),
    };
    const args: AnnotateCluster = { kind, name: subject, uid, of: 'backup', last };
    steps.push(
      backupStep('tellCluster', {
        subject,
        why: `${kind} ${subject}: recording the result of the backup`,
        args,
      }),
    );
  }
  if (folders.some(isSnapshotFolder))
    steps.push(
      backupStep('deleteSnapshots', {
        why: 'deleting the VolumeSnapshots of expired backups',
        args: { folders: folders.filter(isSnapshotFolder) },
        // A later backup reports them again.
        independent: true,
      }),
    );
  if (folders.length > 0) {
    const args: ForgetBackups = { folders };
    const forgotten = `deleting the Backup resources of ${counted(folders.length, 'expired backup')}`;
    steps.push(backupStep('forgetBackups', { why: forgotten, args }));
  }
  return { ...end, steps: [...steps, note(resource, notes, why)], requeueAfterMs: 100 };
}

function ended(notes: StoredBackup, pods: BackupPodFact[]): Plan {
  return { ...outcome(notes), steps: deletePods(pods, 'it has finished') };
}

/** The status of a finished backup. */
function outcome({ ended: end, folder }: StoredBackup): Omit<Plan, 'steps'> {
  const { complete, failed, at = '' } = end ?? {};
  const reason = complete ? 'Complete' : 'Failed';
  const tidied = complete?.trouble ? `; expired backups could not be deleted: ${complete.trouble}` : '';
  const { storedBytes } = complete ?? {};
  const added = storedBytes === undefined ? '' : `, adding ${sizeText(storedBytes)} to the destination`;
  const snapshots = complete?.snapshots?.map(({ name }) => name);
  const stored = snapshots ? `in VolumeSnapshot ${snapshots.join(' and ')}` : `stored and verified${added}`;
  const message = complete
    ? `${sizeText(complete.sizeBytes)} from ${complete.from} ${stored}${tidied}${complete.damage ? `; ${complete.damage}` : ''}`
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
        ...(storedBytes !== undefined && { storedBytes }),
        ...(snapshots && { snapshots }),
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

const condition = (type: ConditionType, holds: boolean, reason: Reason, message: string): Condition => ({
  type,
  status: holds ? 'True' : 'False',
  reason,
  message,
});

const waiting = (
  reason: Reason,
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
  notes: StoredBackup,
  why: string,
): Step {
  const args: RecordState<StoredBackup> = { uid, resourceVersion, notes };
  return backupStep('recordNotes', { why, args });
}
