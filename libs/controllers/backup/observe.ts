import { resourceTypeOf } from '../../kube/definition.ts';
import { type KubeCondition, type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import { type BackupSpec, backupType } from '../../members/backup/backup-resource.ts';
import type { BackupFacts, BackupPodFact, ClusterFact } from '../../members/backup/facts.ts';
import { lastGaveWay } from '../../members/backup/hold.ts';
import { inheritedFrom } from '../../members/backup/inherited.ts';
import { type Progress, progress, type Upkeep, upkeep } from '../../members/backup/job.ts';
import { hasOwnPvc, isReady, statusOf } from '../../members/backup/job-pod.ts';
import { jobPodsOf, ownImage, pollJobPod } from '../../members/backup/observe.ts';
import { type RestoreSpec, restoreType } from '../../members/backup/restore-resource.ts';
import { schedulesOf } from '../../members/backup/schedule-list.ts';
import { roundedDown } from '../../members/backup/size.ts';
import { backupStateOf } from '../../members/backup/state.ts';
import { traitsOf } from '../../members/backup/traits.ts';
import { answer } from '../../members/facts/answer.ts';
import { readWarnings } from '../../members/facts/events.ts';
import {
  backupDestination,
  backupMethod,
  type ClusterBackup,
  clusterBackup,
} from '../../members/spec/backup.ts';
import { isOpen, parseState, stateAnnotation } from '../../members/state/stored.ts';
import { parseMemberTls, tlsAnnotation } from '../../members/state/tls.ts';
import { inForce } from '../../reconciler/approval.ts';
import { type Condition, type Engine, labelsOf, type ObserveContext } from '../../reconciler/contract.ts';
import { restoreStateOf } from '../restore/state.ts';
import { typeOf } from './job.ts';
import { lacksLabel } from './label.ts';
import { observeSnapshotting, snapshotRefusal } from './observe-snapshots.ts';

/** Reads what a backup depends on: the cluster, its members, and the pod that makes the backup. */
export const observeBackup =
  (databases: readonly Engine[]) =>
  async (context: ObserveContext): Promise<BackupFacts> => {
    const { key, resource, signal } = context;
    const { namespace, name } = key;
    const spec = resource?.['spec'] as BackupSpec | undefined;
    const database = databases.find(({ resource: { kind } }) => kind === spec?.cluster?.kind);
    const notes = backupStateOf(resource);
    const [cluster, pods] = await Promise.all([
      answer(async () => {
        // A finished backup needs no further facts.
        if (!database || !spec || notes?.ended) return null;
        const fact = await clusterFact(database, spec, context);
        return fact && { ...fact, ...(await readTraits(database, fact.name, context)) };
      }),
      answer(async () => Promise.all((await jobPodsOf(context)).map((pod) => withLastWarning(pod, context)))),
    ]);
    const running = pods.ok ? pods.value.filter(({ ip, phase }) => ip !== null && phase === 'Running') : [];
    // The pod of an earlier attempt may still be terminating, or on a lost node.
    const runs = running.find((pod) => pod.name.endsWith(`-${notes?.attempt}`));
    const isAboutToBegin = pods.ok && (!runs || runs.deleting) && cluster.ok && cluster.value !== null;
    const needed = isAboutToBegin && spec?.keep !== undefined ? await neededFolders(context) : [];
    const { uid = '', resourceVersion = '' } = resource?.metadata ?? {};
    const report = runs?.ip ? roughly(await pollJobPod(runs.ip, progress, signal)) : null;
    const isSnapshot = spec && cluster.ok && cluster.value && typeOf(spec, cluster.value) === 'snapshot';
    const refusal =
      isAboutToBegin && isSnapshot && database && (await snapshotRefusal(database, spec, context));
    const attempt = database &&
      spec &&
      notes &&
      runs &&
      report?.snapshot && {
        ...report.snapshot,
        database,
        cluster: spec.cluster.name,
        folder: notes.folder,
        pod: runs.name,
      };
    return {
      namespace,
      name,
      cluster,
      pods,
      resource: resource ? { uid, resourceVersion, notes } : null,
      kinds: databases.map(({ resource: { kind } }) => kind),
      progress: report,
      ...(attempt && { snapshotting: await answer(() => observeSnapshotting(attempt, context)) }),
      ...(refusal && { snapshotRefusal: refusal }),
      ...(needed.length > 0 && { needed }),
      ...lacksLabel(resource),
      image: ownImage(),
    };
  };

/** A pod that its liveness probe has killed leaves no termination message. */
async function withLastWarning(pod: BackupPodFact, context: ObserveContext): Promise<BackupPodFact> {
  if (pod.phase !== 'Failed' || pod.failed || pod.trouble) return pod;
  const { warnings } = await readWarnings(context, [{ uid: pod.uid, sinceMs: pod.createdAtMs }]);
  return { ...pod, trouble: warnings?.[pod.uid] ?? null };
}

/**
 * The directories of backups that are about to be restored. A running restore marks them in storage, see
 * services/backup/needed.ts.
 */
async function neededFolders({ key: { namespace }, kube, signal }: ObserveContext): Promise<string[]> {
  const { items } = await kube.list(restoreType, { namespace, signal });
  const specs = items
    .filter(({ metadata }) => !restoreStateOf(metadata))
    .map((restore) => restore['spec'] as Partial<RestoreSpec> | undefined);
  const named = specs.flatMap((spec) => spec?.backup ?? []);
  // The backup is chosen when the restore starts.
  const clusters = specs.flatMap((spec) => (spec?.of && !spec.backup ? [spec.of] : []));
  const isNamed = ({ metadata, spec }: KubeObject) => {
    const { cluster } = (spec ?? {}) as Partial<BackupSpec>;
    const isOfOne = clusters.some(({ kind, name }) => kind === cluster?.kind && name === cluster.name);
    return isOfOne || named.includes(metadata.name);
  };
  const isAny = named.length + clusters.length > 0;
  const backups = isAny ? (await kube.list(backupType, { namespace, signal })).items : [];
  return [
    ...specs.flatMap((spec) => spec?.from?.location ?? []),
    ...backups.filter(isNamed).flatMap((backup) => backupStateOf(backup)?.folder ?? []),
  ];
}

/** Apart from `clusterFact`, which also serves users of the CLI who may not list PVCs. */
async function readTraits(
  database: Engine,
  name: string,
  { key: { namespace }, kube, signal }: ObserveContext,
): Promise<Pick<ClusterFact, 'traits'>> {
  const [cluster, { items }] = await Promise.all([
    kube.get(resourceTypeOf(database.resource), namespace, name, signal),
    kube.list(resourceTypes.claim, {
      namespace,
      labels: labelsOf({ engine: database.name, namespace, name }),
      signal,
    }),
  ]);
  return cluster ? { traits: traitsOf(cluster, items) } : {};
}

/** `null` if the cluster does not exist. */
export async function clusterFact(
  database: Engine,
  { cluster: { name }, member, type }: Pick<BackupSpec, 'cluster' | 'member' | 'type'>,
  { key: { namespace }, kube, signal }: ObserveContext,
  { needsTools = false } = {},
): Promise<ClusterFact | null> {
  const { name: engine, resource, copying } = database;
  const key = { engine, namespace, name };
  const [found, { items }] = await Promise.all([
    kube.get(resourceTypeOf(resource), namespace, name, signal),
    kube.list(resourceTypes.pod, { namespace, labels: labelsOf(key), signal }),
  ]);
  if (!found || found.metadata.deletionTimestamp !== undefined) return null;
  const cluster = inForce(database, found);
  const { backup, paused } = (cluster['spec'] ?? {}) as { backup?: unknown; paused?: boolean };
  const isAsked = (pod: KubeObject) =>
    member === undefined ? isReady(pod) : pod.metadata.name === member && statusOf(pod).phase === 'Running';
  const noted = parseState(cluster.metadata.annotations?.[stateAnnotation], Number.POSITIVE_INFINITY);
  // Before that, ready members may be empty or only partly restored.
  const hasOpened = noted.state !== 'recorded' || isOpen(noted.notes);
  const ready = items.filter(
    (pod) => hasOpened && pod.metadata.labels?.[labels.member] !== undefined && isAsked(pod),
  );
  const tlsOf = ({ metadata }: KubeObject) =>
    parseMemberTls(metadata.annotations?.[tlsAnnotation])?.clients?.own;
  const tls = ready.map(tlsOf).find((files) => files !== undefined);
  // During a TLS migration, the members that already use TLS suffice.
  const reachable = ready.filter((pod) => tlsOf(pod)?.secret === tls?.secret);
  const hostOf = ({ metadata }: KubeObject) => `${metadata.name}.${name}.${namespace}.svc`;
  const addresses = reachable.flatMap((pod) => {
    const [ip, sinceMs] = [statusOf(pod).podIP, readySinceMs(pod)];
    return ip && sinceMs ? [{ host: hostOf(pod), ip, sinceMs }] : [];
  });
  const place = backupDestination.safeParse(backup).data ?? null;
  const method = backupMethod.safeParse(backup).data ?? {};
  const reader = (type ?? method.type) === 'physical' && member === undefined ? copying?.volume : undefined;
  const isLockedOut = member !== undefined && copying?.survivor?.needsVolume(cluster['spec'] ?? {});
  const volumes = isLockedOut
    ? reachable.filter(hasOwnPvc).map((pod) => ({ host: hostOf(pod), ...placeOf(pod), uid: uidOf(pod) }))
    : reader &&
      newestFirst(reachable).map((pod) => ({ host: hostOf(pod), ...placeOf(pod), uid: reader.uid }));
  const { version = '' } = (cluster['spec'] ?? {}) as { version?: string };
  const hasOnlyDumps = copying?.dump?.isOnlyType(version) === true;
  const tools = (needsTools || hasOnlyDumps || (type ?? method.type) === 'dump') && copying?.tools;
  const own =
    copying?.program === undefined ? copying?.programOf?.(cluster['spec']) : { name: copying.program };
  const program = tools ? { name: tools.names.join(', '), tools } : own;
  const gaveWay = lastGaveWay(items);
  return {
    engine,
    kind: resource.kind,
    name,
    uid: cluster.metadata.uid ?? '',
    place,
    ...(Object.keys(method).length > 0 && { method }),
    upkeep: upkeepOf(backup),
    hosts: reachable.map(hostOf).sort(),
    ...(addresses.length > 0 && { addresses }),
    ...(volumes && { volumes }),
    ...(reader && isResizing(found) && { awaitsMembers: true }),
    readySinceMs: readySinceMs(found),
    ...(tls && { tls }),
    ...(paused && { isPaused: true }),
    ...(hasOnlyDumps && { hasOnlyDumps }),
    ...(gaveWay && { gaveWay }),
    ...pullSecretsOf(ready),
    inherited: inheritedFrom(cluster),
    ...(program && ready[0] && { program: { ...program, image: imageOf(ready[0], engine) } }),
  };
}

function isResizing(cluster: KubeObject): boolean {
  const { phase, conditions = [] } = (cluster['status'] ?? {}) as {
    phase?: string;
    conditions?: Condition[];
  };
  return (
    phase === 'Creating' || conditions.some(({ type, status }) => type === 'Scaling' && status === 'True')
  );
}

function readySinceMs(object: KubeObject): number | null {
  const { conditions = [] } = (object['status'] ?? {}) as { conditions?: KubeCondition[] };
  const ready = conditions.find(({ type, status }) => type === 'Ready' && status === 'True');
  return ready?.lastTransitionTime ? Date.parse(ready.lastTransitionTime) : null;
}

function upkeepOf(backup: unknown): Upkeep {
  const given = clusterBackup.safeParse(backup).data;
  const { schedule, keep, schedules: _named, ...rest } = given ?? {};
  const { continuous, drill } = (backup ?? {}) as Partial<ClusterBackup>;
  const all = given?.schedules?.length ? schedulesOf(given) : undefined;
  return upkeep.parse({
    ...rest,
    ...(drill && !continuous && { notesContents: true }),
    ...(schedule !== undefined && { keep }),
    ...(all && { schedules: all }),
  });
}

/** The oldest member is the most likely primary. */
const newestFirst = (pods: KubeObject[]): KubeObject[] =>
  pods.toSorted((a, b) => b.metadata.name.localeCompare(a.metadata.name, 'en', { numeric: true }));

/** A member's PVC has the name of its pod. */
const placeOf = ({ metadata, spec }: KubeObject): { claim: string; node: string } => ({
  claim: metadata.name,
  node: (spec as { nodeName?: string }).nodeName ?? '',
});

/** Members of earlier releases name no user, and run as root. */
const uidOf = ({ spec }: KubeObject): number =>
  (spec as { securityContext?: { runAsUser?: number } }).securityContext?.runAsUser ?? 0;

/** Quorate's image is usually in the same registry as the members' images. */
export function pullSecretsOf(pods: readonly KubeObject[]): { imagePullSecrets?: object[] } {
  const { imagePullSecrets } = (pods[0]?.['spec'] ?? {}) as { imagePullSecrets?: object[] };
  return imagePullSecrets ? { imagePullSecrets } : {};
}

const imageOf = ({ spec }: KubeObject, engine: string): string =>
  (spec as { containers: { name: string; image: string }[] }).containers.find(({ name }) => name === engine)
    ?.image ?? '';

const roughly = (report: Progress | null) =>
  report && { ...report, doneBytes: roundedDown(report.doneBytes) };
