import type { KubeObject } from '../../kube/object.ts';
import type { BackupPodFact, ClusterFact } from '../../members/backup/facts.ts';
import { formatOrigin, type Origin, originAnnotation } from '../../members/backup/origin.ts';
import { deletePod } from '../../members/backup/pod.ts';
import {
  type Asking,
  engineName,
  ownerOf,
  type RestoreSpec,
  restoreResource,
} from '../../members/backup/restore-resource.ts';
import type { Counts } from '../../reconciler/backup.ts';
import type { Answer, Plan, Step } from '../../reconciler/contract.ts';
import { drilled } from './drill.ts';
import { noteEnd, type RestoreNotes } from './notes.ts';
import { replaced } from './replace.ts';
import { blocked, failed, served, waiting } from './status.ts';
import { type Asked, verified } from './verify.ts';

export interface RestoreFacts {
  namespace: string;
  /** `null`: it is gone. */
  resource: {
    name: string;
    uid: string;
    resourceVersion: string;
    /** Counts the changes of its spec. */
    generation: number;
    createdAtMs: number;
    /** It is over, whatever becomes of the backup and of the cluster. */
    isDone: boolean;
    failed?: RestoreNotes['failed'];
    wasBefore?: true;
    said?: RestoreNotes['said'];
  } | null;
  source: Answer<Source>;
  /** The cluster of the wanted name; `null`: there is none. */
  target: Answer<Target | null>;
  /** Those that read the backup before it replaces anything, or what a drill has restored. */
  pods: Answer<BackupPodFact[]>;
}

/** The backup, as far as it is known. */
export type Source =
  /** Why it cannot be used: in a sentence, and what a person can do. `isGone`: it was deleted, or never was. */
  | { missing: string; action: string; isGone?: true }
  /** It is being made. */
  | { awaited: string }
  | FoundSource;

export interface FoundSource {
  origin: Origin;
  apiVersion: string;
  kind: string;
  /** The spec of the cluster that it is of, if that is still there. */
  clusterSpec: object | null;
  /** See `Copying`. */
  smallest: object;
  isEachAlone?: true;
  isUnpacked?: true;
  /** The cluster that it is of, if that is still there. */
  of: { name: string; uid: string } | null;
  /** It is of this member alone, as the others were lost. */
  member?: string;
  /** What it has at least, where that was counted. */
  counts?: Counts;
}

export interface Target {
  uid: string;
  resourceVersion: string;
  isDeleting: boolean;
  /** One of its name has asked for that, which is gone. */
  wasBefore?: true;
  /** It begins with this very backup, as this very Restore has asked for, or one of its name that is gone. */
  isOurs: boolean;
  /** It is asked to put aside what it has, and to begin with this backup. */
  isReplaced: boolean;
  /** A restore that was asked for after this one has given it another backup, or is about to: the folder of that. */
  laterBackup?: string;
  /** Clients are served, as its status says. */
  serves: boolean;
  /** It has formed: from now on it is a cluster as any other. */
  formed: boolean;
  /** A member still mounts the PVC of the backup, and is about to restart without it. */
  mountsBackup?: true;
  /** What it has stays when its members end, as they have claims; or it serves nobody any more. */
  mayEnd: boolean;
  createdAtMs: number;
  /** How large the volumes of its members are to be. */
  size?: string | undefined;
  /** With what the images of its members are pulled. */
  imagePullSecrets?: object[];
  /** What the restore cannot keep. */
  warning?: string;
  /** How to come to them, where a drill reads what they have. */
  members?: ClusterFact | null;
}

/** What the step `createCluster` is given. */
export interface CreateCluster {
  object: KubeObject;
}

/** How a backup becomes a cluster. All that is done to the members is decided in the passes of that cluster. Pure. */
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
      message: 'the resource is gone; its cluster stays',
      steps: [],
      status: undefined,
    };
  if (resource.failed) return failed(resource.failed);
  // Told alike when it is done and ever after: who looks seldom misses nothing.
  const done = `${spec.cluster.name} has begun with the backup`;
  const doneBefore = `${done} before, by a Restore of this name. To go back to it once more, choose another name`;
  if (resource.isDone) return served(resource.wasBefore ? doneBefore : done);
  if (!source.ok) return waiting('Unreadable', source.error);
  if (!target.ok) return waiting('Unreadable', target.error);
  const { name } = spec.cluster;
  const proven = spec.drill ? drilled(facts, nowMs) : undefined;
  if (proven) return proven;
  const found = target.value;
  if (found?.isReplaced)
    return waiting('Replacing', `${name} puts aside what it has: see its own status`, 'Running');
  if (found?.isOurs && found.formed && found.mountsBackup)
    return waiting(
      'Beginning',
      `${name} has the data. Its members restart to release the backup's PVC`,
      'Running',
    );
  if (found?.isOurs && found.formed) {
    const { wasBefore } = found;
    const said = wasBefore ? doneBefore : done;
    return { ...served(said), steps: [noteEnd(resource, said, { wasBefore })] };
  }
  if (found?.isOurs)
    return waiting('Beginning', `${name} begins with the backup: see its own status`, 'Running');
  if ('missing' in source.value) {
    const { missing, action } = source.value;
    return blocked('NoBackup', 'a cluster begins with a backup that is whole', missing, action);
  }
  if ('awaited' in source.value) return waiting('BackupUnderWay', source.value.awaited);
  if (found?.isDeleting) return waiting('ClusterEnding', `${name} is being deleted`);
  return found
    ? replaced(spec, { ...facts, resource }, source.value, found, nowMs, asking)
    : created(spec, { ...facts, resource }, source.value, nowMs, asking);
}

function created(
  spec: RestoreSpec,
  facts: Asked,
  { origin, apiVersion, kind, clusterSpec, smallest }: FoundSource,
  nowMs: number,
  asking: Asking,
): Plan {
  const { namespace, resource } = facts;
  const { name } = spec.cluster;
  if (!clusterSpec && !spec.cluster.spec) {
    const evidence = 'the cluster that the backup is of is gone, and spec.cluster.spec is empty';
    const rule = 'somebody says what the new cluster is to be like';
    return blocked('NoSpec', rule, evidence, 'write its spec into spec.cluster.spec');
  }
  const wanted = {
    ...clusterSpec,
    ...(spec.drill && drillSpec(clusterSpec, smallest)),
    ...spec.cluster.spec,
  };
  const { pod } = wanted as { pod?: { imagePullSecrets?: object[] } };
  const looking = {
    // A member that finds it damaged tries again for ever, and nobody looks at the members of a drill.
    command: spec.drill ? ('verify' as const) : ('reach' as const),
    origin,
    size: origin.at === undefined ? undefined : sizeIn(wanted),
    untouched: `there is no ${name} yet`,
  };
  const reader = { ...looking, clusterName: name, imagePullSecrets: pod?.imagePullSecrets };
  const found = spec.drill || origin.at !== undefined ? verified(facts, reader, nowMs, asking) : undefined;
  if (found && 'plan' in found) return found.plan;
  const until = origin.at === undefined ? '' : `, and with what was written until ${origin.at}`;
  const why = `${kind} ${name}: begins with the backup in ${origin.folder}${until}`;
  const args: CreateCluster = {
    object: {
      apiVersion,
      kind,
      metadata: {
        name,
        namespace,
        annotations: { [originAnnotation]: formatOrigin(origin) },
        // That of a drill goes with it.
        ...(spec.drill && { ownerReferences: [ownerOf(resource)] }),
      },
      spec: wanted,
    },
  };
  const step: Step = { step: 'createCluster', subject: name, why, args };
  const steps = found ? [step, deletePod(found.pod, 'it has done its work')] : [step];
  return { ...waiting('Creating', why, 'Running'), steps };
}

/** How large the volumes are that this spec asks for: some kinds say it in a field, others have a whole claim. */
export function sizeIn(spec: object): string | undefined {
  const { storage, volumeClaimTemplate } = spec as {
    storage?: { size?: string };
    volumeClaimTemplate?: { spec?: { resources?: { requests?: { storage?: string } } } };
  };
  return storage?.size ?? volumeClaimTemplate?.spec?.resources?.requests?.storage;
}

/** As small as its database allows, and nothing of it is left. */
const drillSpec = (
  clusterSpec: { storage?: object; config?: object } | null,
  smallest: { config?: object },
) => ({
  ...smallest,
  ...(smallest.config && { config: { ...clusterSpec?.config, ...smallest.config } }),
  backup: undefined,
  storage: { ...clusterSpec?.storage, keepAfterDelete: 0 },
});
