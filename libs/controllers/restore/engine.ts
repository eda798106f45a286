import { isError } from '../../errors/catalogue.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import { apiVersionOf, controllerOf, type KubeObject, resourceTypes } from '../../kube/object.ts';
import { type BackupSpec, backupType } from '../../members/backup/backup-resource.ts';
import { inheritedFrom } from '../../members/backup/inherited.ts';
import { jobPodsOf, ownImage } from '../../members/backup/observe.ts';
import {
  isLater,
  type Origin,
  originAnnotation,
  parseOrigin,
  replacementAnnotation,
} from '../../members/backup/origin.ts';
import { restores } from '../../members/backup/pod.ts';
import { type RestoreSpec, restoreResource, restoreType } from '../../members/backup/restore-resource.ts';
import { backupStateOf } from '../../members/backup/state.ts';
import { answer } from '../../members/facts/answer.ts';
import { timeOf } from '../../members/facts/time.ts';
import { isOpen, parseState, stateAnnotation } from '../../members/state/stored.ts';
import { createObject, deleteObject } from '../../members/steps/actions/objects.ts';
import { recordState } from '../../members/steps/actions/state.ts';
import {
  type ActContext,
  type Engine,
  labelsOf,
  type ObserveContext,
  type StepOutcome,
} from '../../reconciler/contract.ts';
import { patchAsRead } from '../../reconciler/patch.ts';
import type { ActionTable } from '../../reconciler/step.ts';
import { clusterFact, pullSecretsOf } from '../backup/observe.ts';
import { annotateCluster } from '../backup/steps.ts';
import { defaultsAnnotation, defaultsOf } from '../defaults/complete.ts';
import type { RestoreActions } from './builder.ts';
import { restoreStep } from './builder.ts';
import { baseBackupOf, withHolders } from './choose-backup.ts';
import { copySpec } from './copy-spec.ts';
import type { DeleteRequest } from './drill.ts';
import { growsByItself, withGrownSizes } from './grown.ts';
import { withInert } from './inert.ts';
import { observeDrill } from './observe-drill.ts';
import type { CreateCluster, RestoreFacts, Source, Target } from './plan.ts';
import { planner } from './planner.ts';
import { assertQuotaFor } from './quota.ts';
import type { ReplaceData } from './replace.ts';
import { isUnshareable, waitsForBackupPvc } from './shared-pvc.ts';
import { fromCluster } from './source-cluster.ts';
import { ownFacts } from './state.ts';
import { blockerOf, isAvailable, servesWith } from './target-status.ts';
import { areProvisioned, volumesInPlace, volumesOfCopy } from './volumes.ts';

/** A Restore has its own reconciles, like a Backup. They only create the target cluster's resource. */
export function restoreEngine(databases: readonly Engine[]): Engine<RestoreSpec, RestoreFacts> {
  const copied = databases.filter(({ copying }) => copying !== undefined);
  const databaseOf = (kind: string) => copied.find(({ resource }) => resource.kind === kind);

  const typeOf = (kind: string) => {
    const found = databaseOf(kind);
    return found && resourceTypeOf(found.resource);
  };

  const copyingOf = (kind: string) => databaseOf(kind)?.copying;

  async function sourceOf(spec: RestoreSpec, context: ObserveContext): Promise<Source> {
    const found = await backupOf(spec, context);
    if (!('origin' in found)) return found;
    const database = databaseOf(found.kind);
    if (!database) return found;
    const volumes = volumesOfCopy(database, copySpec(spec, found.clusterSpec, found), found.clusterSpec);
    const usable = await withHolders({ ...found, volumes }, context);
    return withInert(usable, spec, resourceTypeOf(database.resource), context);
  }

  async function backupOf(spec: RestoreSpec, context: ObserveContext): Promise<Source> {
    const { key, kube, resource, signal } = context;
    const at = spec.at && new Date(spec.at).toISOString();
    const asked = { ...askedBy(resource), image: ownImage(), ...(at && { at }) };
    if (spec.from) {
      const { kind, location: folder, to, encryption } = spec.from;
      const isEncrypted = encryption !== undefined;
      const origin = { ...asked, to, folder, isEncrypted, ...(encryption && { encryption }) };
      return withCluster(origin, kind, undefined, context);
    }
    const { of } = spec;
    // Without a target time, the same Restore would give a different result each time.
    if (spec.backup === undefined && (!of || !at))
      return {
        missing: 'the spec sets none of spec.backup, spec.from, or spec.of with spec.at',
        action: 'name the backup in spec.backup',
      };
    const name = spec.backup ?? (of && at && (await baseBackupOf(of, at, typeOf(of.kind), context)));
    if (!name)
      return {
        missing: `no backup of ${of?.kind} ${of?.name} on which the archive can be replayed was complete by ${at}`,
        action: 'choose a later time: "kubectl get backups" lists the backups',
      };
    const backup = await kube.get(backupType, key.namespace, name, signal);
    const text = `Backup ${name}`;
    if (!backup)
      return {
        missing: `there is no ${text}`,
        action: 'choose a Backup from "kubectl get backups"',
        isGone: true,
      };
    const notes = backupStateOf(backup);
    if (notes?.ended?.failed) return { missing: `${text} failed`, action: 'choose a Complete backup' };
    if (!notes?.ended) return { awaited: `${text} is not complete yet` };
    const { to, folder, isEncrypted, encryption } = notes;
    const origin = { ...asked, to, folder, isEncrypted, ...(encryption && { encryption }) };
    const { cluster, member } = backup['spec'] as BackupSpec;
    const found = await withCluster(origin, cluster.kind, cluster.name, context);
    if (!('origin' in found)) return found;
    const { counts, version, isDump } = notes.ended.complete ?? {};
    if (isDump && at)
      return {
        missing: `${text} is a dump, on which the archive cannot be replayed`,
        action: 'remove spec.at, or name the cluster in spec.of in place of spec.backup',
      };
    const database = databaseOf(cluster.kind);
    return {
      ...found,
      ...(database &&
        (await fromCluster(
          { database, found, version, drilled: spec.drill && !at && !isDump ? name : undefined },
          context,
        ))),
      ...(member !== undefined && { member }),
      ...(counts && { counts }),
    };
  }

  async function withCluster(
    origin: Origin,
    kind: string,
    name: string | undefined,
    { key, kube, resource, signal }: ObserveContext,
  ): Promise<Source> {
    const type = typeOf(kind);
    if (!type) {
      const kinds = copied.map(({ resource }) => resource.kind).join(', ');
      return {
        missing: `there are no backups of kind "${kind}"`,
        action: `name one of these kinds: ${kinds}`,
      };
    }
    if (origin.at !== undefined && copyingOf(kind)?.log === undefined)
      return {
        missing: `a ${kind} does not support point-in-time recovery (PITR)`,
        action: 'remove spec.at',
      };
    const cluster = name === undefined ? undefined : await kube.get(type, key.namespace, name, signal);
    // The spec already has the Preset's values. A restore must not depend on a Preset that may have changed or been
    // deleted.
    const { preset: _preset, ...values } = (cluster?.['spec'] ?? {}) as { preset?: string };
    const clusterSpec = cluster?.['spec']
      ? await grownSpec(kind, cluster.metadata.name, values, { key, kube, resource, signal })
      : null;
    const of = cluster ? { name: cluster.metadata.name, uid: cluster.metadata.uid ?? '' } : null;
    const { smallest = {}, smallestRefuses, notCopied, isEachAlone, isUnpacked } = copyingOf(kind) ?? {};
    const { drill } = (resource?.['spec'] ?? {}) as Partial<RestoreSpec>;
    return {
      origin: origin.to.claim && !drill ? { ...origin, releasesClaim: true } : origin,
      apiVersion: apiVersionOf(type),
      kind,
      clusterSpec,
      ...(cluster?.metadata.annotations?.[defaultsAnnotation] && { annotations: defaultsOf(cluster) }),
      smallest,
      ...(smallestRefuses && { smallestRefuses }),
      ...(notCopied && { notCopied }),
      of,
      ...(isEachAlone && { isEachAlone }),
      ...(!isUnpacked && { isSpread: true }),
    };
  }

  async function grownSpec(
    kind: string,
    name: string,
    spec: object,
    { key: { namespace }, kube, signal }: ObserveContext,
  ): Promise<object> {
    if (!growsByItself(spec)) return spec;
    const labels = labelsOf({ engine: databaseOf(kind)?.name ?? '', namespace, name });
    return withGrownSizes(spec, (await kube.list(resourceTypes.claim, { namespace, labels, signal })).items);
  }

  async function targetOf(
    spec: RestoreSpec,
    source: Source,
    context: ObserveContext,
  ): Promise<Target | null> {
    if ('origin' in source) return clusterOf(source.kind, spec, source.origin, context);
    // Without the Backup resource the kind is unknown, but the cluster that this Restore created can still be found.
    for (const { resource } of copied) {
      const cluster = await clusterOf(resource.kind, spec, undefined, context);
      if (cluster?.isOurs || cluster?.isReplaced) return cluster;
    }
    return null;
  }

  async function clusterOf(
    kind: string,
    spec: RestoreSpec,
    wanted: Origin | undefined,
    context: ObserveContext,
  ): Promise<Target | null> {
    const { key, kube, resource, signal } = context;
    const database = databaseOf(kind);
    const { name, replace } = spec.cluster;
    const cluster =
      database && (await kube.get(resourceTypeOf(database.resource), key.namespace, name, signal));
    if (!cluster) return null;
    const { annotations = {}, uid = '', resourceVersion = '', deletionTimestamp } = cluster.metadata;
    const asked = askedBy(resource);
    const labels = labelsOf({ engine: database.name, namespace: key.namespace, name });
    const [claims, pods] = await Promise.all(
      [resourceTypes.claim, resourceTypes.pod].map((each) =>
        kube.list(each, { namespace: key.namespace, labels, signal }),
      ),
    );
    // `kubectl replace` wipes the annotations of the cluster and of this Restore. The PVCs still tell that it is done.
    const onPvcs = claims?.items.flatMap(
      (claim) => (controllerOf(claim) && claim.metadata.annotations?.[originAnnotation]) || [],
    );
    const texts = [
      annotations[originAnnotation] ?? (replace ? onPvcs?.[0] : undefined),
      annotations[replacementAnnotation],
    ];
    const [begun, next] = texts.map((text) => {
      const origin = parseOrigin(text);
      return origin === 'damaged' ? undefined : origin;
    });
    // For PITR the base backup does not matter, and older ones expire.
    const isWanted = ({ folder, at }: Origin) =>
      !wanted || ((at === wanted.at || spec.drill) && (spec.of !== undefined || folder === wanted.folder));
    const isOurs = (origin: Origin | undefined) => {
      if (!origin || !isWanted(origin)) return false;
      if (origin.restore === asked.restore) return true;
      // A restore started by another resource counts if it uses the same backup and the cluster is not being deleted.
      if (wanted === undefined || deletionTimestamp !== undefined) return false;
      // The same request under another name means restoring again.
      return !replace || isNamed(origin, asked);
    };
    const later = [next, begun].find((origin) => origin && isLater(origin, asked));
    const notes = parseState(annotations[stateAnnotation], Number.POSITIVE_INFINITY);
    const warning = database.copying?.warning?.(cluster['spec'] ?? {});
    const { phase = 'Promoted' } = (notes.state === 'recorded' && notes.notes.source) || {};
    const { version } = (cluster['spec'] ?? {}) as { version?: string };
    const serves = isAvailable(cluster);
    const formed = notes.state === 'recorded' && isOpen(notes.notes);
    const restoring = pods?.items.filter(restores) ?? [];
    const isStuck =
      begun && isOurs(begun) && !formed && (await waitsForBackupPvc(begun, cluster, restoring, context));
    const wouldBeStuck =
      replace &&
      wanted &&
      !isOurs(begun) &&
      database.copying?.hasSeveralReaders?.(cluster['spec'] ?? {}) &&
      (await isUnshareable(wanted, pods?.items ?? [], context));
    return {
      uid,
      resourceVersion,
      isDeleting: deletionTimestamp !== undefined,
      serves,
      isOurs: isOurs(begun),
      isReplaced: isOurs(next),
      ...(begun?.isUndone && { isUndone: true as const }),
      ...(replace && begun && begun.restore !== asked.restore && { wasBefore: true as const }),
      ...(warning && { warning }),
      ...(later && { laterBackup: later.folder }),
      ...pullSecretsOf(pods?.items ?? []),
      inherited: inheritedFrom(cluster),
      ...(phase !== 'Promoted' && { follows: true }),
      ...((isStuck || wouldBeStuck) && { cannotShareBackup: true as const }),
      mayEnd: claims?.items.length !== 0 || !serves,
      formed,
      ...(!formed && blockerOf(cluster)),
      ...(spec.drill && begun && { restored: begun }),
      ...(replace &&
        (database.copying?.canRestore ?? database.copying?.preflight) &&
        version && { restorer: { engine: database.name, version } }),
      ...((begun?.releasesClaim || spec.drill) &&
        claims?.items.length &&
        restoring.length > 0 && { mountsBackup: true }),
      ...(begun?.releasesClaim &&
        claims?.items.length &&
        !servesWith(cluster, pods?.items ?? [], database.copying?.isEachAlone) && { isRestarting: true }),
      createdAtMs: timeOf(cluster.metadata.creationTimestamp),
      ...(replace && { volumes: volumesInPlace(database, cluster['spec'] ?? {}, claims?.items ?? []) }),
      ...(replace && areProvisioned(claims?.items ?? []) && { isProvisioned: true }),
      ...(spec.drill &&
        formed && { members: await clusterFact(database, { cluster: { kind, name } }, context) }),
    };
  }

  return {
    ...planner,
    owned: [resourceTypes.pod],
    creates: copied.map(({ resource }) => resource),
    async observe(context) {
      const { key, resource } = context;
      const spec = resource?.['spec'] as RestoreSpec | undefined;
      const none = { missing: 'there is no spec', action: 'add a spec' };
      const source = await answer(async () => (spec?.cluster ? sourceOf(spec, context) : none));
      const target = await answer(async () =>
        spec?.cluster && source.ok ? targetOf(spec, source.value, context) : null,
      );
      const pods = await answer(() => jobPodsOf(context));
      const database = source.ok && 'kind' in source.value ? databaseOf(source.value.kind) : undefined;
      return {
        namespace: key.namespace,
        resource: resource ? ownFacts(resource.metadata) : null,
        source,
        target,
        pods,
        ...(spec?.drill &&
          database && { drill: await answer(() => observeDrill(spec, database.name, context)) }),
      };
    },
    // No event reports the cluster's progress to the Restore.
    look: {
      answers: ({ resource }) => (resource?.isDone ? {} : undefined),
      ask: async () => null,
    },
    steps: {
      recordNotes: recordState(restoreResource),
      createCluster,
      createPod: createObject,
      deletePod: deleteObject,
      replaceData,
      tellCluster: annotateCluster(databases),
      deleteRequest,
    } satisfies RestoreActions & ActionTable,
    declaredSteps: restoreStep.declarations,
  };

  /** Asks the observed cluster to set its data aside and restore the backup. */
  async function replaceData(
    { kind, name, uid, resourceVersion, origin }: ReplaceData,
    context: ActContext,
  ): Promise<StepOutcome> {
    const type = typeOf(kind);
    if (!type) throw new Error(`there is no kind ${kind}`);
    const asked = parseOrigin(origin);
    const sizes = asked === 'damaged' ? undefined : asked?.sizes;
    await assertQuotaFor({ engine: databaseOf(kind)?.name ?? '', name, sizes }, context);
    const metadata = { uid, resourceVersion, annotations: { [replacementAnnotation]: origin } };
    return patchAsRead(type, { metadata }, context, { namespace: context.key.namespace, name });
  }

  /** Creates the target cluster's resource. The next reconcile reports a conflict. */
  async function createCluster({ object }: CreateCluster, context: ActContext): Promise<StepOutcome> {
    const { kube, signal } = context;
    const type = typeOf(object.kind);
    if (!type) throw new Error(`there is no kind ${object.kind}`);
    try {
      const { kind, metadata } = await kube.create(type, object, signal);
      return { outcome: 'done', object: { kind, name: metadata.name, uid: metadata.uid ?? '' } };
    } catch (error) {
      if (!isError(error, 'KUBE_EXISTS')) throw error;
      return { outcome: 'moved', detail: 'a cluster of that name was created meanwhile' };
    }
  }
}

const askedBy = (resource: KubeObject | undefined) => ({
  restore: resource?.metadata.uid ?? '',
  // With other operators' kinds, users delete and recreate the resource to repeat a restore.
  ...(resource?.kind === restoreType.kind && { restoreName: resource.metadata.name }),
  askedAtMs: timeOf(resource?.metadata.creationTimestamp),
});

const isNamed = (origin: Origin, { restoreName }: { restoreName?: string }): boolean =>
  restoreName !== undefined && origin.restoreName === restoreName;

/** Deletes the drill. Kubernetes garbage-collects its cluster. */
async function deleteRequest(
  { name, uid }: DeleteRequest,
  { kube, key, signal }: ActContext,
): Promise<StepOutcome> {
  await kube.delete(restoreType, key.namespace, name, { uid }, signal);
  return { outcome: 'done', object: { kind: restoreType.kind, name, uid } };
}
