import type { KubeObject } from '../../kube/object.ts';
import type { BackupPodFact, ClusterFact } from '../../members/backup/facts.ts';
import { type Inherited, inheritedFrom } from '../../members/backup/inherited.ts';
import type { VerifyJob } from '../../members/backup/job.ts';
import { formatOrigin, type Origin, originAnnotation } from '../../members/backup/origin.ts';
import { deletePod, deletePods } from '../../members/backup/pod.ts';
import {
  type Asking,
  engineName,
  ownerOf,
  type RestoreSpec,
  restoreResource,
} from '../../members/backup/restore-resource.ts';
import type { RestoredVolume } from '../../members/backup/restored-sizes.ts';
import { inertAnnotation } from '../../members/inert/parts.ts';
import type { Counts } from '../../reconciler/backup.ts';
import type { Answer, Plan, Step } from '../../reconciler/contract.ts';
import { restoreStep } from './builder.ts';
import { copySpec } from './copy-spec.ts';
import { type DrillFact, drilled } from './drill.ts';
import { fittedOrigin, tooSmall } from './fit.ts';
import { replaced, unshared } from './replace.ts';
import { recordResult, type StoredRestore } from './state.ts';
import { blocked, failed, served, waiting } from './status.ts';
import { type Asked, over, verified } from './verify.ts';

export interface RestoreFacts {
  namespace: string;
  /** `null` if the resource no longer exists. */
  resource: {
    name: string;
    uid: string;
    resourceVersion: string;
    generation: number;
    createdAtMs: number;
    /** Final, whatever happens to the backup or the cluster later. */
    isDone: boolean;
    failed?: StoredRestore['failed'];
    wasBefore?: true;
    said?: StoredRestore['said'];
  } | null;
  source: Answer<Source>;
  /** `null` if the target cluster does not exist. */
  target: Answer<Target | null>;
  /** Pods that verify the backup before an in-place restore, or read a drill's data. */
  pods: Answer<BackupPodFact[]>;
  /** Only for a drill. Absent in the records of earlier releases. */
  drill?: Answer<DrillFact>;
}

/** The backup, as far as it is known. */
export type Source =
  /** Why the backup is unusable, and the remedy. `isGone`: it was deleted or never existed. */
  | { missing: string; action: string; isGone?: true }
  /** The backup is still running. */
  | { awaited: string }
  | FoundSource;

export interface FoundSource {
  origin: Origin;
  apiVersion: string;
  kind: string;
  /** The source cluster's spec, if it still exists. */
  clusterSpec: object | null;
  /** Those of the source cluster that belong to its spec. */
  annotations?: Record<string, string>;
  /** See `Copying`. */
  smallest: object;
  smallestRefuses?: string;
  notCopied?: string[];
  isEachAlone?: true;
  /** The members share the backup's files. */
  isSpread?: true;
  /** The source cluster, if it still exists. */
  of: { name: string; uid: string } | null;
  /** Set for a single-member backup, taken after the others were lost. */
  member?: string;
  /** Lower bounds of its content, if counted. */
  counts?: Counts;
  /** For a drill with PITR: the source's members. */
  archived?: ClusterFact;
  /** Those of the cluster that the Restore would create. Absent in the records of earlier releases. */
  volumes?: RestoredVolume[];
  /** An annotation says what is off in the restored cluster. */
  isInertChosen?: true;
  /** Its PVC or its VolumeSnapshots are missing. */
  unusable?: { evidence: string; action: string };
}

export interface Target {
  uid: string;
  resourceVersion: string;
  isDeleting: boolean;
  /** A deleted Restore of the same name requested it. */
  wasBefore?: true;
  /** The cluster starts from this backup, at the request of this Restore or a deleted one of the same name. */
  isOurs: boolean;
  /** An in-place restore of this backup has been requested. */
  isReplaced: boolean;
  /** The directory of the backup that a later Restore has restored into it, or is about to. */
  laterBackup?: string;
  /** Its status reports it as available. */
  serves: boolean;
  /** Why its spec is refused. */
  invalid?: string;
  /** Why else it is `Blocked`. */
  blockedBy?: string;
  /** Why it cannot start from its backup, and the remedies. */
  failure?: string;
  /** It has returned to its old data, or is about to. */
  isUndone?: true;
  /** It has formed, and is an ordinary cluster from now on. */
  formed: boolean;
  /** A member still mounts the PVC of the backup, and is about to restart without it. */
  mountsBackup?: true;
  /** That restart may still interrupt its clients. */
  isRestarting?: true;
  /** It replicates from `spec.source`, or has not cleaned that up yet. */
  follows?: true;
  /** Several of its members would mount the backup's PVC, and that does not allow it. */
  cannotShareBackup?: true;
  /** Stopping its members is safe: they have PVCs, or the cluster is already unavailable. */
  mayEnd: boolean;
  createdAtMs: number;
  /** For a restore in place. Absent in the records of earlier releases. */
  volumes?: RestoredVolume[];
  /** A provisioner has made its PVCs. */
  isProvisioned?: true;
  imagePullSecrets?: object[];
  inherited?: Inherited;
  /** What the restore cannot keep. */
  warning?: string;
  /** How to connect to the members, for a drill. */
  members?: ClusterFact | null;
  /** For a drill: what it was restored from. Absent in the records of earlier releases. */
  restored?: Origin;
  /** Set if its version cannot restore every backup. */
  restorer?: VerifyJob['restorer'];
}

export interface CreateCluster {
  object: KubeObject;
}

/** Pure. The target cluster's own reconciles handle its members. */
export function plan(
  spec: RestoreSpec | undefined,
  facts: RestoreFacts,
  nowMs: number,
  asking: Asking = { engine: engineName, resource: restoreResource },
): Plan {
  const decided = decide(spec, facts, nowMs, asking);
  const message = facts.target.ok ? facts.target.value?.warning : undefined;
  if (message === undefined || !decided.status) return decided;
  const warning = { type: 'Warning', status: 'True', reason: 'RestoreLimited', message } as const;
  return { ...decided, status: { ...decided.status, conditions: [...decided.status.conditions, warning] } };
}

function decide(spec: RestoreSpec | undefined, facts: RestoreFacts, nowMs: number, asking: Asking): Plan {
  const { source, target, resource } = facts;
  if (spec === undefined || resource === null)
    return {
      reason: 'Gone',
      message: 'the Restore no longer exists; its cluster stays',
      steps: [],
      status: undefined,
    };
  // The next Restore of this backup needs the pod's name.
  if (resource.failed)
    return {
      ...failed(resource.failed),
      steps: deletePods(facts.pods.ok ? facts.pods.value : [], 'the restore has failed'),
    };
  // The message stays the same after completion, so that a late reader misses nothing.
  const done = `${spec.cluster.name} was restored from the backup`;
  const doneBefore = `${done} by an earlier Restore of this name. To restore it again, choose another name`;
  if (resource.isDone) return served(resource.wasBefore ? doneBefore : done);
  if (!source.ok) return waiting('Unreadable', source.error);
  if (!target.ok) return waiting('Unreadable', target.error);
  const { name } = spec.cluster;
  const proven = spec.drill ? drilled(facts, nowMs) : undefined;
  if (proven) return proven;
  const found = target.value;
  if (found?.isReplaced)
    return waiting(
      'Replacing',
      `${name} is stopping its members and retaining their PVCs: see its status`,
      'Running',
    );
  if (found?.isOurs && found.isUndone)
    return over({ ...facts, resource }, 'Undone', `the restore was undone: ${name} returns to its old data`);
  // Not recorded: the cluster goes on if a person removes the cause.
  if (found?.isOurs && found.failure !== undefined)
    return {
      ...failed({ reason: 'RestoreFailed', message: `${name}: ${found.failure}` }),
      requeueAfterMs: 10_000,
    };
  if (found?.isOurs && found.formed && (found.mountsBackup || found.isRestarting))
    return waiting(
      'Beginning',
      `${name} has the data. Its members restart to release the backup's PVC`,
      'Running',
    );
  if (found?.isOurs && found.formed) {
    const { wasBefore } = found;
    const report = wasBefore ? doneBefore : done;
    return { ...served(report), steps: [recordResult(resource, report, { wasBefore })] };
  }
  if (found?.isOurs && found.invalid)
    return waiting('Beginning', `${name} waits until you correct its spec: ${found.invalid}`, 'Running');
  if (found?.isOurs && found.cannotShareBackup && 'origin' in source.value) {
    const first = spec.cluster.replace ? '' : `. Before that, delete this Restore and the cluster ${name}`;
    return waiting('Beginning', `${name} cannot start: ${unshared(source.value.origin)}${first}`, 'Running');
  }
  if (found?.isOurs && found.blockedBy)
    return waiting(
      'Beginning',
      `${name} is blocked: ${found.blockedBy}; its status has the remedy`,
      'Running',
    );
  if (found?.isOurs)
    return waiting('Beginning', `${name} is restoring the backup: see its status`, 'Running');
  if ('missing' in source.value) {
    const { missing, action } = source.value;
    return blocked('NoBackup', 'a restore needs a complete backup', missing, action);
  }
  if ('awaited' in source.value) return waiting('BackupUnderWay', source.value.awaited);
  const { unusable } = source.value;
  if (unusable)
    return blocked('NoBackup', 'a restore needs a complete backup', unusable.evidence, unusable.action);
  if (found?.isDeleting) return waiting('ClusterEnding', `${name} is being deleted`);
  return found
    ? replaced(spec, { ...facts, resource }, source.value, found, nowMs, asking)
    : created(spec, { ...facts, resource }, source.value, nowMs, asking);
}

function created(spec: RestoreSpec, facts: Asked, source: FoundSource, nowMs: number, asking: Asking): Plan {
  const { origin: asked, apiVersion, kind, clusterSpec, archived, isSpread, volumes } = source;
  const { namespace, resource } = facts;
  const { name } = spec.cluster;
  if (!clusterSpec && !spec.cluster.spec) {
    const evidence = 'the source cluster no longer exists, and spec.cluster.spec is empty';
    const rule = 'the new cluster needs a spec';
    return blocked('NoSpec', rule, evidence, 'set spec.cluster.spec');
  }
  const wanted = copySpec(spec, clusterSpec, source);
  const looking = {
    // A member retries a corrupt backup forever, and a drill's members are not monitored.
    command: spec.drill ? ('verify' as const) : ('reach' as const),
    origin: asked,
    isSpread,
    untouched: `${name} was not created`,
  };
  const inherited: Inherited = { ...inheritedFrom({ metadata: { name }, spec: wanted }), isNonRoot: true };
  const reader = {
    ...looking,
    clusterName: name,
    inherited,
    archived,
  };
  // The pod also protects the snapshots from retention. A single file has no manifest to read.
  const isRead = spec.drill || asked.at !== undefined || asked.snapshots || (volumes && !asked.fileOf);
  const found = isRead ? verified(facts, reader, nowMs, asking) : undefined;
  if (found && 'plan' in found) return found.plan;
  // Without PITR it is tried anyway: nothing is at stake, and some provisioners ignore the size.
  const where = { where: 'spec.cluster.spec of this Restore', untouched: looking.untouched };
  const refusal = found && asked.at !== undefined && tooSmall(volumes ?? [], found.pod, where);
  if (refusal) return refusal;
  const origin = found ? fittedOrigin(source, volumes ?? [], found.pod) : asked;
  const until = origin.at === undefined ? '' : `, with PITR to ${origin.at}`;
  const why = `${kind} ${name}: restoring the backup in ${origin.folder}${until}`;
  const args: CreateCluster = {
    object: {
      apiVersion,
      kind,
      metadata: {
        name,
        namespace,
        annotations: {
          ...source.annotations,
          [originAnnotation]: formatOrigin(origin),
          ...(origin.inert && { [inertAnnotation]: origin.inert }),
        },
        // A drill's cluster is deleted with the drill.
        ...((spec.drill || spec.cluster.temporary) && { ownerReferences: [ownerOf(resource)] }),
      },
      spec: wanted,
    },
  };
  const step: Step = restoreStep('createCluster', { subject: name, why, args });
  const steps = found ? [step, deletePod(found.pod, 'it has finished')] : [step];
  return { ...waiting('Creating', why, 'Running'), steps };
}
