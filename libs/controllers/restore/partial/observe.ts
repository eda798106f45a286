import { resourceTypeOf } from '../../../kube/definition.ts';
import { controllerOf, type KubeCondition, type KubeObject, resourceTypes } from '../../../kube/object.ts';
import { type BackupSpec, backupType } from '../../../members/backup/backup-resource.ts';
import { lostNodeOf, readJobPod } from '../../../members/backup/job-pod.ts';
import { ownImage, pollJobPod } from '../../../members/backup/observe.ts';
import { partialProgress } from '../../../members/backup/partial/job.ts';
import { type RestoreSpec, restoreSpec, restoreType } from '../../../members/backup/restore-resource.ts';
import { sizeOfPvc, volumeOfPvc } from '../../../members/backup/traits.ts';
import { answer } from '../../../members/facts/answer.ts';
import { timeOf } from '../../../members/facts/time.ts';
import { withArchive } from '../../../members/spec/backup.ts';
import { prefixOf, type WithTenants } from '../../../members/spec/tenants.ts';
import { dataVolume } from '../../../members/spec/volumes.ts';
import { readAs } from '../../../members/state/annotation.ts';
import { isFollowing } from '../../../members/state/source.ts';
import { parseState, stateAnnotation } from '../../../members/state/stored.ts';
import { bytesOf } from '../../../members/storage/size.ts';
import { inForce } from '../../../reconciler/approval.ts';
import { type Engine, labelsOf, type ObserveContext, type Reason } from '../../../reconciler/contract.ts';
import { clusterFact } from '../../backup/observe.ts';
import { newestBackupOf } from '../choose-backup.ts';
import { scratchSpec } from '../copy-spec.ts';
import { restoreStateOf } from '../state.ts';
import { isAvailable } from '../target-status.ts';
import type { Allowance, Delegation, PartialFacts, Recovery, Target, Work } from './facts.ts';
import { delegateName, podName, recoveryNames, scratchName } from './names.ts';
import {
  type PartialState,
  partialState,
  type Request,
  type Run,
  requesterAnnotation,
  requestIn,
} from './state.ts';

const stateOf = ({ metadata }: KubeObject): PartialState =>
  readAs(partialState, metadata.annotations?.[stateAnnotation] ?? '') ?? {};

/** One that has begun as a partial restore stays one, whatever its spec becomes. */
export function isPartial(resource: KubeObject | undefined): resource is KubeObject {
  const { database, listDrops } = (resource?.['spec'] ?? {}) as Partial<RestoreSpec>;
  const { partial, delegated } = resource ? stateOf(resource) : {};
  return (database ?? listDrops ?? partial ?? delegated) !== undefined;
}

export async function observePartial(
  databases: Engine[],
  resource: KubeObject,
  context: ObserveContext,
): Promise<PartialFacts> {
  const { namespace, name } = context.key;
  const {
    uid = '',
    resourceVersion = '',
    generation = 0,
    finalizers = [],
    deletionTimestamp,
  } = resource.metadata;
  const [state, spec] = [stateOf(resource), restoreSpec.safeParse(resource['spec']).data];
  const own = {
    ...{ name, uid, resourceVersion, generation, finalizers, state },
    createdAtMs: timeOf(resource.metadata.creationTimestamp),
    isDeleting: deletionTimestamp !== undefined,
  };
  async function read(): Promise<Work | Delegation | null> {
    if (spec && !state.partial && (spec.cluster.namespace ?? namespace) !== namespace)
      return observeDelegation(databases, spec, own, context);
    const request = state.partial?.request ?? (spec && requestIn(spec));
    return request ? observeWork(databases, request, own, context) : null;
  }
  return { namespace, resource: own, partial: await answer(read) };
}

async function clusterIn(
  database: Engine | undefined,
  namespace: string,
  name: string,
  { kube, signal }: ObserveContext,
): Promise<KubeObject | undefined> {
  const found = database && (await kube.get(resourceTypeOf(database.resource), namespace, name, signal));
  return database && found && !found.metadata.deletionTimestamp ? inForce(database, found) : undefined;
}

function allowanceIn(cluster: KubeObject | undefined, namespace: string): Allowance | null {
  const tenant = ((cluster?.['spec'] ?? {}) as WithTenants).tenants?.find(
    (each) => each.namespace === namespace,
  );
  if (!tenant?.maxRestores) return null;
  const extensions = [tenant.allow?.['extensions'] ?? []].flat().map(String);
  return { prefix: prefixOf(tenant), extensions, maxRestores: tenant.maxRestores };
}

const conditionOf = (object: KubeObject, type: string): KubeCondition | undefined =>
  (object['status'] as { conditions?: KubeCondition[] } | undefined)?.conditions?.find(
    (each) => each.type === type,
  );

const toldBy = ({ reason, message = '' }: KubeCondition): { reason: Reason; message: string } => ({
  reason: reason as Reason,
  message,
});

async function observeDelegation(
  databases: Engine[],
  spec: RestoreSpec,
  own: PartialFacts['resource'],
  context: ObserveContext,
): Promise<Delegation> {
  const { key, kube, signal } = context;
  const { name, namespace = '' } = spec.cluster;
  const database = databases.find(({ resource }) => resource.kind === spec.of?.kind);
  const cluster = await clusterIn(database, namespace, name, context);
  const allowance = allowanceIn(cluster, key.namespace);
  const requesterOf = ({ metadata }: KubeObject): string => metadata.annotations?.[requesterAnnotation] ?? '';
  const found = await kube.get(restoreType, namespace, delegateName(own), signal);
  const { pitrSince } = Object(cluster?.['status']).recovery ?? {};
  const known = { allowance, ...(allowance && pitrSince && { pitrSince }) };
  if (found && requesterOf(found) === `${key.namespace}/${own.name}/${own.uid}`) {
    const { undo = false, keepReplaced } = (found['spec'] as RestoreSpec).database ?? {};
    const { uid = '', generation = 0 } = found.metadata;
    const [condition, run = null] = [conditionOf(found, 'Complete'), stateOf(found).partial];
    const progress = condition?.status === 'False' && { progress: toldBy(condition) };
    return { ...known, running: 0, delegate: { uid, generation, run, undo, keepReplaced, ...progress } };
  }
  const { items } =
    allowance && !own.state.delegated ? await kube.list(restoreType, { namespace, signal }) : { items: [] };
  const running = items.filter(
    (each) =>
      requesterOf(each).startsWith(`${key.namespace}/`) &&
      (each['spec'] as RestoreSpec).cluster.name === name &&
      !stateOf(each).isDone,
  );
  return { ...known, running: running.length, delegate: null };
}

async function observeWork(
  databases: Engine[],
  request: Request,
  own: PartialFacts['resource'],
  context: ObserveContext,
): Promise<Work> {
  const { key, kube, resource, signal } = context;
  const { namespace } = key;
  const run = own.state.partial;
  const backup =
    !run && request.backup !== undefined
      ? await kube.get(backupType, namespace, request.backup, signal)
      : undefined;
  const backupOf = (backup?.['spec'] as BackupSpec | undefined)?.cluster;
  const kind = run?.kind ?? request.of?.kind ?? request.from?.kind ?? backupOf?.kind ?? null;
  const database = databases.find((each) => each.resource.kind === kind);
  const cluster = await clusterIn(database, namespace, request.cluster, context);
  const [tenant, name = '', uid] = resource?.metadata.annotations?.[requesterAnnotation]?.split('/') ?? [];
  const asking = tenant === undefined ? undefined : await kube.get(restoreType, tenant, name, signal);
  const requester = tenant !== undefined && {
    ...{ namespace: tenant, name, allowance: allowanceIn(cluster, tenant) },
    isGone: !asking || asking.metadata.uid !== uid || asking.metadata.deletionTimestamp !== undefined,
  };
  const { of, at, from } = request;
  const latest =
    !run && of && request.database && !(at ?? from ?? request.backup) && (await newestBackupOf(of, context));
  const [pods, { items: children }] = await Promise.all([
    podsOf(context),
    kube.list(restoreType, { namespace, labels: labelsOf(key), signal }),
  ]);
  const child = children.find((each) => controllerOf(each)?.uid === own.uid);
  const { ip } = (run && pods.find((pod) => pod.name === podName(own, run) && pod.phase === 'Running')) || {};
  const work: Work = {
    ...{ kind, kinds: databases.map((each) => each.resource.kind), pods, image: ownImage() },
    target: database && cluster ? await targetOf(database, cluster, run, context) : null,
    ...(requester && { requester }),
    ...(latest && { latest }),
    ...(backupOf && { backupOf }),
    recovery: child ? recoveryOf(child) : null,
    scratch: null,
    ...(ip && (await pollJobPod(ip, partialProgress, signal))),
  };
  if (!database || !cluster || (run?.task !== 'recover' && run?.task !== 'copy')) return work;
  const scratch = await clusterFact(
    database,
    { cluster: { kind: run.kind, name: scratchName(own) } },
    context,
  );
  const vacancy =
    !child &&
    (await vacancyFor(database, cluster, run, recoveryNames(own, request.cluster, work.requester), context));
  return { ...work, scratch, ...(vacancy && { vacancy }) };
}

async function podsOf(context: ObserveContext): Promise<Work['pods']> {
  const { key, kube, signal } = context;
  const { items } = await kube.list(resourceTypes.pod, {
    namespace: key.namespace,
    labels: labelsOf(key),
    signal,
  });
  return Promise.all(items.map(async (pod) => ({ ...(await readJobPod(pod, context)), ...lostNodeOf(pod) })));
}

async function targetOf(
  database: Engine,
  cluster: KubeObject,
  run: Run | undefined,
  context: ObserveContext,
): Promise<Target | null> {
  const {
    key: { namespace },
    kube,
    signal,
  } = context;
  const { name, annotations } = cluster.metadata;
  const needsTools = run?.task === 'copy';
  const members = await clusterFact(
    database,
    { cluster: { kind: database.resource.kind, name }, type: 'logical' },
    context,
    { needsTools },
  );
  const state = parseState(annotations?.[stateAnnotation], Number.POSITIVE_INFINITY);
  const labels = labelsOf({ engine: database.name, namespace, name });
  const { items: claims } = needsTools
    ? await kube.list(resourceTypes.claim, { namespace, labels, signal })
    : { items: [] };
  const sizes = claims
    .filter((each) => controllerOf(each) && volumeOfPvc(each) === dataVolume)
    .map((each) => bytesOf(sizeOfPvc(each)));
  const { max } =
    database.volumeSpecs?.(cluster['spec'] ?? {}).find((each) => each.name === dataVolume) ?? {};
  return (
    members && {
      members,
      isAvailable: isAvailable(cluster),
      isFollowing: state.state === 'recorded' && isFollowing(state.notes.source),
      hasArchive: withArchive(Object(cluster['spec']).backup)?.continuous === true,
      ...(sizes.length > 0 && { volume: { bytes: Math.min(...sizes), maxBytes: bytesOf(max) } }),
    }
  );
}

function recoveryOf(restore: KubeObject): Recovery {
  const { name, uid = '', deletionTimestamp } = restore.metadata;
  const [state, complete, blocked] = [
    restoreStateOf(restore.metadata),
    conditionOf(restore, 'Complete'),
    conditionOf(restore, 'Blocked'),
  ];
  // Only a person could go on from these, and the spec that would need the change is Quorate's.
  const isStuck = ['RestoreFailed', 'NoBackup', 'NoSpec', 'VolumeTooSmall'].includes(complete?.reason ?? '');
  const stuck = complete && isStuck && toldBy(blocked?.status === 'True' ? blocked : complete);
  const failure = state ? (state.failed as Recovery['failure']) : stuck;
  return {
    ...{
      name,
      uid,
      isDeleting: deletionTimestamp !== undefined,
      isComplete: state !== undefined && !failure,
    },
    ...(failure && { failure: { reason: failure.reason, message: failure.message } }),
    ...(complete?.message && { activity: complete.message }),
  };
}

/** The Restore takes the spec of the backup's own cluster. If that is gone, the running cluster's has to do. */
async function vacancyFor(
  database: Engine,
  target: KubeObject,
  { request }: Run,
  names: string[],
  context: ObserveContext,
): Promise<Work['vacancy']> {
  const {
    key: { namespace },
    kube,
    signal,
  } = context;
  const backup =
    request.backup === undefined ? undefined : await kube.get(backupType, namespace, request.backup, signal);
  const sourceName = request.from
    ? undefined
    : ((backup?.['spec'] as BackupSpec | undefined)?.cluster ?? request.of)?.name;
  const source =
    sourceName === undefined ? undefined : await clusterIn(database, namespace, sourceName, context);
  const { preset: _preset, ...values } = Object((source ?? target)['spec']);
  const ofTarget = !source && {
    ...values,
    externalAccess: null,
    source: null,
    paused: null,
    stopped: null,
    storage: { ...values.storage, keepAfterDelete: 0 },
  };
  const spec = { ...ofTarget, ...scratchSpec(values, database.copying ?? { smallest: {} }) };
  for (const name of names)
    if (!(await kube.get(restoreType, namespace, name, signal))) return { name, spec };
  return undefined;
}
