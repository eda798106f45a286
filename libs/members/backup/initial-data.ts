import { acceptLossAnnotation } from '../../reconciler/blocked.ts';
import { labelsOf, type Step } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import { annotateCommand } from '../advice.ts';
import { formatInert, inertAnnotation, inertByBackup, inertParts } from '../inert/parts.ts';
import { hasEnded } from '../lifecycle/auxiliary.ts';
import type { ClusterName } from '../names.ts';
import { ownerReference } from '../objects/owned.ts';
import { recordState } from '../objects/record-state.ts';
import type { BackupDestination } from '../spec/backup.ts';
import type { SourceSpec } from '../spec/source.ts';
import { hasBootstrapped } from '../state/stored.ts';
import type { CreateObject } from '../steps/actions/objects.ts';
import { sharedStep } from '../steps/builder.ts';
import { volumeSpecsOf } from '../storage/extra-volumes/list.ts';
import { type Choice, highestNumber, type World } from '../world.ts';
import { inheritedIn } from './inherited.ts';
import {
  type BackupJob,
  clusterFolder,
  type FindJob,
  type Found,
  folders,
  type RestorePoint,
} from './job.ts';
import { clusterOfBackup, formatOrigin, type Origin, originAnnotation } from './origin.ts';
import { deletePods, type JobPod, jobPod, tryAgain, unstick } from './pod.ts';
import { restoredSizes } from './restored-sizes.ts';
import { timeName } from './time-name.ts';

/**
 * Gives a new cluster its first data from a backup, if its spec asks for that. Pure.
 *
 * 1. A finder pod looks for the newest backup: another cluster's for `spec.source.archive`, or that of an earlier cluster of this name
 *    for `spec.backup.recover`. For a one-time copy of `spec.source`, the pod takes a backup of that server.
 * 2. The backup is recorded on the resource as its origin. From there on it is an ordinary restore.
 * 3. If the pod fails or finds nothing, the cluster is blocked and the pod is retried. Only `spec.backup.recover` goes on without a
 *    backup, and only if the pod has found that there is none.
 *
 * Invariant: such a cluster starts empty only if it provably has no data to start from. arbiter/order.ts asks `initialData` before the
 * runbook, which would bootstrap an empty cluster.
 */

export const finderKey = ({ namespace, name }: ClusterName) => ({ engine: 'find', namespace, name });

/** The finder pod that the spec asks for. */
type Asked = Pick<JobPod, 'command' | 'job' | 'mounted'> & {
  place: BackupDestination;
  /** The pod's task, for messages. */
  task: string;
  /** The cluster starts empty if there is no backup. */
  mayBeEmpty?: true;
};

const placeOf = ({ to, encryption }: BackupDestination): BackupDestination => ({
  to,
  ...(encryption && { encryption }),
});

const sourceOf = ({ rules, spec }: Pick<World, 'rules' | 'spec'>): SourceSpec | undefined =>
  rules.source || rules.copiesSource ? (spec as { source?: SourceSpec }).source : undefined;

/** The engine copies `spec.source` through a backup, and does not replicate from it. An adoption is left to source/plan.ts. */
const isCopiedOnce = (world: World): boolean =>
  world.rules.copiesSource === true && sourceOf(world) !== undefined && !sourceOf(world)?.adopt;

/** How a pod reaches the source of a one-time copy. */
export function foreignOf(
  world: World,
):
  | (Required<Pick<JobPod, 'mounted'>> & { host: string; foreign: { port: number; tls: boolean } })
  | undefined {
  const { host, port = world.template.ports.client, secret, tls = false } = sourceOf(world) ?? {};
  if (!isCopiedOnce(world) || host === undefined) return undefined;
  return {
    host,
    foreign: { port, tls },
    mounted: secret ? { [folders.source]: { name: 'source', secret: { secretName: secret } } } : {},
  };
}

function askedIn(world: World): Asked | undefined {
  const { rules, template, cluster, resource } = world;
  const { backup } = template;
  const source = sourceOf(world);
  const { kind } = rules.resource;
  /** `of`: the cluster whose backups are searched, as NAMESPACE/NAME. `replays`: its archived log is to be replayed too. */
  const finding = (place: BackupDestination, of: string, replays: boolean): Asked => {
    const home = `${kind.toLowerCase()}/${of}`;
    const job: FindJob = {
      to: place.to,
      isEncrypted: place.encryption !== undefined,
      home,
      replays,
      engine: rules.name,
    };
    return { command: 'find', job, place: placeOf(place), task: `looking for the newest backup of ${of}` };
  };
  if (source?.archive) return finding(source.archive, source.archive.cluster, false);
  if (backup?.recover && !source)
    return { ...finding(backup, `${cluster.namespace}/${cluster.name}`, true), mayBeEmpty: true };
  const reached = foreignOf(world);
  if (!reached || !backup) return undefined;
  const { host, foreign, mounted } = reached;
  const job: BackupJob = {
    to: backup.to,
    folder: `${clusterFolder({ kind, ...cluster })}/${timeName(resource.createdAtMs)}-source-1`,
    isEncrypted: backup.encryption !== undefined,
    engine: rules.name,
    cluster: { kind, namespace: cluster.namespace, name: cluster.name, uid: cluster.uid },
    hosts: [host],
    foreign,
    keep: backup.keep,
    ...(backup.incremental === false && { isFull: true }),
  };
  return {
    command: 'take',
    job,
    place: placeOf(backup),
    task: `copying ${host}`,
    ...(source?.secret && { mounted }),
  };
}

/**
 * Whether the cluster has no data yet, and no backup is chosen. The retained PVCs of a deleted cluster of this name are newer than any
 * backup, so they take precedence. Only PVCs that are detached from any cluster may exist.
 */
const isNew = ({ notes, resource, facts, pods, services }: World): boolean =>
  !hasBootstrapped(notes) &&
  !resource.origin &&
  pods.length + services.length === 0 &&
  facts.claims.ok &&
  facts.claims.value.every(({ ownerUid }) => ownerUid === null);

const rule = 'a cluster starts empty only if it provably has no data to start from';

/** `current` is the runbook's decision. It stands if this returns `undefined`. */
export function initialData(world: World, [, current]: Choice): Choice | undefined {
  const { facts, template, cluster, rules, nowMs } = world;
  if (!facts.finders || !isNew(world) || template.paused || current.blocked) return undefined;
  const asked = askedIn(world);
  const waits = { requeueAfterMs: 1000 };
  const refused = (evidence: string, action: string): Choice => [
    'InitialDataFailed',
    { message: evidence, blocked: { rule, evidence, action }, requeueAfterMs: 5000 },
  ];
  if (!asked && isCopiedOnce(world))
    return refused(
      'spec.source is copied through a backup, and there is no destination',
      'set spec.backup.to',
    );
  if (!asked) return undefined;
  if (!facts.finders.ok) return ['FindingInitialData', { message: facts.finders.error, ...waits }];
  const { pods, image } = facts.finders.value;
  const { task, mayBeEmpty, ...options } = asked;
  // The name has a digest of the job, so that a pod's result counts only for this resource and this destination.
  const name = `${cluster.name}-find-${digest([cluster.uid, options]).slice(0, 8)}`;
  const pod = pods.find((each) => each.name === name);
  const message = `pod ${name}: ${task}`;
  if (!pod) {
    const { namespace } = cluster;
    const metadata = {
      name,
      namespace,
      labels: labelsOf(finderKey(cluster)),
      ownerReferences: [ownerReference(rules, cluster)],
    };
    const object = jobPod({ ...options, image, clusterName: '', inherited: inheritedIn(world), metadata });
    const args: CreateObject = { type: 'pod', object };
    const steps = [
      ...deletePods(pods, 'the spec has changed'),
      sharedStep('createPod', { subject: name, why: message, args }),
    ];
    return ['FindingInitialData', { message, steps, ...waits }];
  }
  if (!hasEnded(pod))
    return [
      'FindingInitialData',
      {
        message: pod.trouble ? `${message}: ${pod.trouble}` : message,
        about: [name],
        steps: unstick(pod, nowMs),
        ...waits,
      },
    ];
  // A pod that has taken a backup wrote it to the folder in its job. A search reports `folder: null` if there is no backup.
  const found: Found | undefined =
    pod.taken && 'folder' in asked.job ? { folder: asked.job.folder } : pod.found;
  if (found?.folder === null && mayBeEmpty) return undefined;
  if (found?.folder) return startingFrom(world, asked.place, { ...found, folder: found.folder }, image);
  const why = found ? 'there is none' : (pod.failed?.message ?? 'it exited without a termination message');
  const [reason, decided] = refused(`${message}: ${why}`, 'fix that; Quorate keeps trying');
  return [reason, { ...decided, steps: tryAgain(pod, 'trying again', nowMs) }];
}

/**
 * Chooses the backup. If the newest one's VolumeSnapshots are gone, the older `fallback` is restored. If that loses writes, the
 * cluster is blocked until a user accepts the loss with an annotation.
 */
function startingFrom(
  world: World,
  place: BackupDestination,
  { fallback, ...newest }: Found & RestorePoint,
  image: string,
): Choice {
  const { finders } = world.facts;
  const gone = finders?.ok ? finders.value.snapshotsUnusable : undefined;
  if (!gone || !newest.snapshots || !fallback) return restoring(world, place, newest, image);
  const { losesSince, ...older } = fallback;
  const loss = `writes-since-${timeName(Date.parse(losesSince ?? '') || 0)}`;
  if (losesSince === undefined || world.resource.acceptedLoss === loss)
    return restoring(world, place, { ...older, isGrowing: newest.isGrowing }, image);
  const blocked = {
    rule: 'a cluster starts from an older backup only if a person accepts the loss',
    evidence: `the newest backup cannot be restored: ${gone}. The backup in ${older.folder} can, and lacks the writes since ${losesSince}`,
    action: `import that snapshot under its name; or start without those writes: ${annotateCommand(world, acceptLossAnnotation, loss)}`,
    loss,
    recovery: { does: `start from the backup in ${older.folder}`, loses: `all writes since ${losesSince}` },
  };
  return ['InitialDataFailed', { message: blocked.evidence, blocked, requeueAfterMs: 5000 }];
}

/** Step 2. `needs` is what the backup records of its cluster, such as the sizes of its volumes. */
function restoring(
  world: World,
  place: BackupDestination,
  { needs, isGrowing, ...found }: RestorePoint & Pick<Found, 'isGrowing'>,
  image: string,
): Choice {
  const { cluster, resource, notes, template, wantedVersion: version } = world;
  // With `spec.source`, the spec was written for this cluster and not for the backup's. So its volume sizes count as the user's
  // choice.
  const volumes = volumeSpecsOf(template).map((each) =>
    sourceOf(world) ? { ...each, isChosen: true as const } : each,
  );
  // The resource's own annotation overrides what the backup would turn off. If the backup's cluster still runs, this one is a
  // rehearsal, and must not act in its name.
  const byBackup = isGrowing ? formatInert(inertParts) : inertByBackup(needs);
  const inert = resource.inert === undefined ? byBackup : undefined;
  const origin: Origin = {
    ...place,
    ...found,
    image,
    ...(needs && { sizes: restoredSizes(volumes, needs) }),
    ...(!sourceOf(world) && clusterOfBackup(needs)),
    isEncrypted: place.encryption !== undefined,
    restore: cluster.uid,
    askedAtMs: resource.createdAtMs,
    ...(place.to.claim && { releasesClaim: true }),
  };
  const message = `starting from the backup in ${found.folder}${found.at ? `, with PITR to ${found.at}` : ''}`;
  const empty = { seeds: 0, lastNumber: Math.max(0, highestNumber(world)), formed: false, version };
  // A one-time copy is compared with its source afterwards, see copy-check.ts.
  const check = foreignOf(world) && { copyCheck: 'due' as const };
  const steps = [
    recordState(world, { ...(notes ?? empty), ...check }, message, {
      [originAnnotation]: formatOrigin(origin),
      ...(inert && { [inertAnnotation]: inert }),
    }),
  ];
  return ['InitialDataFound', { message, steps, requeueAfterMs: 100 }];
}

/** Deletes the finder pods. A pod is the evidence that there is no backup, so it stays until the bootstrap or an origin is recorded. */
export function finderSteps({ facts: { finders }, notes, resource }: World): Step[] {
  // The pod of copy-check.ts is listed among the finders, and that file deletes it.
  const isComparing = notes?.copyCheck && notes.formed;
  const isDecided = hasBootstrapped(notes) || resource.origin;
  if (!finders?.ok || isComparing || !isDecided) return [];
  return deletePods(finders.value.pods, 'it has finished').map((step) => ({ ...step, independent: true }));
}
