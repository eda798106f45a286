import type { z } from 'zod';
import { inForce } from '../../engine/approval.ts';
import { type Answer, type Engine, labelsOf, type ObserveContext } from '../../engine/contract.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import { controllerOf, type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import { version } from '../../service/version.ts';
import type { Facts } from '../facts/facts.ts';
import { addressOf } from '../names.ts';
import { isOpen, notesAnnotation, parseNotes } from '../notes.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import { answer } from '../observe.ts';
import { restoreNotesOf } from '../restore/notes.ts';
import { type RestoreSpec, restoreType } from '../restore/resource.ts';
import { loaderKey } from '../situations/loading.ts';
import { parseMemberTls, tlsAnnotation } from '../tls.ts';
import { logPodName } from './continuous.ts';
import type { BackupFacts, BackupPodFact, ClusterFact, LoaderFact, LogFact } from './facts.ts';
import {
  type FillProgress,
  fillProgress,
  type LogProgress,
  logProgress,
  type Progress,
  progress,
  progressPort,
} from './job.ts';
import { isReady, readJobPod, statusOf } from './job-pod.ts';
import { backupNotesOf } from './notes.ts';
import { type BackupSpec, backupType } from './resource.ts';
import { roundedDown } from './size.ts';
import { backupPlace } from './spec.ts';

/** How long a pod may take to say how far it is, in milliseconds. */
const answerTimeoutMs = 1000;

/** Reads what a backup depends on: the cluster, its members, and the pod that makes the backup. */
export const observeBackup =
  (databases: readonly Engine[]) =>
  async (context: ObserveContext): Promise<BackupFacts> => {
    const { key, resource, signal } = context;
    const { namespace, name } = key;
    const spec = resource?.['spec'] as BackupSpec | undefined;
    const database = databases.find(({ resource: { kind } }) => kind === spec?.cluster?.kind);
    const notes = backupNotesOf(resource);
    const [cluster, pods] = await Promise.all([
      answer(async () => {
        // Of one that has ended nothing more needs to be known.
        if (!database || !spec || notes?.ended) return null;
        return clusterFact(database, spec, context);
      }),
      answer(() => jobPodsOf(context)),
    ]);
    const runs = pods.ok ? pods.value.find(({ ip, phase }) => ip !== null && phase === 'Running') : undefined;
    const isAboutToBegin = pods.ok && !runs && cluster.ok && cluster.value !== null;
    const needed = isAboutToBegin && spec?.keep !== undefined ? await neededFolders(context) : [];
    const { uid = '', resourceVersion = '' } = resource?.metadata ?? {};
    return {
      ...{ namespace, name, cluster, pods },
      resource: resource ? { uid, resourceVersion, notes } : null,
      kinds: databases.map(({ resource: { kind } }) => kind),
      progress: runs?.ip ? roughly(await askPod(runs.ip, progress, signal)) : null,
      ...(needed.length > 0 && { needed }),
      image: ownImage(),
    };
  };

/** The folders of backups that are to be restored. Whoever has begun with that says so beside them, see services/backup/needed.ts. */
async function neededFolders({ key: { namespace }, kube, signal }: ObserveContext): Promise<string[]> {
  const { items } = await kube.list(restoreType, { namespace, signal });
  const specs = items
    .filter(({ metadata }) => !restoreNotesOf(metadata))
    .map((restore) => restore['spec'] as Partial<RestoreSpec> | undefined);
  const named = specs.flatMap((spec) => spec?.backup ?? []);
  // Which of them it takes is decided when it begins.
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
    ...backups.filter(isNamed).flatMap((backup) => backupNotesOf(backup)?.folder ?? []),
  ];
}

/** The pods that do this resource's work. */
export async function jobPodsOf(context: ObserveContext): Promise<BackupPodFact[]> {
  const { key, kube, signal } = context;
  const { items } = await kube.list(resourceTypes.pod, {
    namespace: key.namespace,
    labels: labelsOf(key),
    signal,
  });
  const facts = await Promise.all(items.map((pod) => readJobPod(pod, context)));
  return facts.sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Asks a pod that brings a backup in how far it is. */
export type AskLoader = (ip: string, signal: AbortSignal) => Promise<FillProgress | null>;

export const askLoader: AskLoader = (ip, signal) => askPod(ip, fillProgress, signal);

/** The pods that bring a backup into this cluster, if it begins with one. Without `ask` they are asked nothing, as in simulated worlds. */
export const observeLoaders =
  (ask?: AskLoader) =>
  async ({ resource }: Pick<Facts, 'resource'>, context: ObserveContext): Promise<Pick<Facts, 'loaders'>> => {
    if (!resource?.origin) return {};
    async function asked(pod: BackupPodFact): Promise<LoaderFact> {
      const progress = pod.phase === 'Running' && pod.ip && (await ask?.(pod.ip, context.signal));
      return progress ? { ...pod, progress } : pod;
    }
    const pods = () => jobPodsOf({ ...context, key: loaderKey(context.key) });
    return { loaders: await answer(async () => Promise.all((await pods()).map(asked))) };
  };

/** Asks the pod that keeps a log how it is. */
export type AskLog = (ip: string, signal: AbortSignal) => Promise<LogProgress | null>;

export const askLog: AskLog = (ip, signal) => askPod(ip, logProgress, signal);

/** What keeps the log of this cluster. */
export const observeLog = (ask: AskLog, context: ObserveContext): Promise<Answer<LogFact>> =>
  answer(async () => {
    const { key, kube, signal } = context;
    const image = ownImage();
    const pod = await kube.get(resourceTypes.pod, key.namespace, logPodName(key.name), signal);
    if (!pod) return { pod: null, said: null, image };
    const fact = await readJobPod(pod, context);
    const madeFor = pod.metadata.annotations?.[madeForAnnotation] ?? null;
    const said = fact.ip === null ? null : await ask(fact.ip, signal);
    return { pod: { ...fact, madeFor, ownerUid: controllerOf(pod)?.uid ?? null }, said, image };
  });

/** The image that this process runs, for pods of Quorate's own. */
export const ownImage = (): string => process.env['QUORATE_IMAGE'] ?? `quorate:${version}`;

/** `null` where there is none, or no more. */
export async function clusterFact(
  database: Engine,
  { cluster: { name }, member }: Pick<BackupSpec, 'cluster' | 'member'>,
  { key: { namespace }, kube, signal }: ObserveContext,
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
  const noted = parseNotes(cluster.metadata.annotations?.[notesAnnotation], Number.POSITIVE_INFINITY);
  // Before that, members that are ready may have a part of the backup that they begin with, or nothing.
  const hasOpened = noted.state !== 'recorded' || isOpen(noted.notes);
  const ready = items.filter(
    (pod) => hasOpened && pod.metadata.labels?.[labels.member] !== undefined && isAsked(pod),
  );
  const tlsOf = ({ metadata }: KubeObject) =>
    parseMemberTls(metadata.annotations?.[tlsAnnotation])?.clients?.own;
  const tls = ready.map(tlsOf).find((files) => files !== undefined);
  const hosts = ready
    // While they come to speak TLS, or cease to, those are enough that speak it.
    .filter((pod) => tlsOf(pod)?.secret === tls?.secret)
    .map(({ metadata }) => `${metadata.name}.${name}.${namespace}.svc`);
  const place = backupPlace.safeParse(backup).data ?? null;
  const program =
    copying?.program === undefined ? copying?.programOf?.(cluster['spec']) : { name: copying.program };
  return {
    ...{ engine, kind: resource.kind, name, uid: cluster.metadata.uid ?? '', place, hosts: hosts.sort() },
    ...(tls && { tls }),
    ...(paused && { isPaused: true }),
    ...pullSecretsOf(ready),
    ...(program && ready[0] && { program: { ...program, image: imageOf(ready[0], engine) } }),
  };
}

/** Quorate's own image is mostly in the same registry as those of the members. */
export function pullSecretsOf(pods: readonly KubeObject[]): { imagePullSecrets?: object[] } {
  const { imagePullSecrets } = (pods[0]?.['spec'] ?? {}) as { imagePullSecrets?: object[] };
  return imagePullSecrets ? { imagePullSecrets } : {};
}

const imageOf = ({ spec }: KubeObject, engine: string): string =>
  (spec as { containers: { name: string; image: string }[] }).containers.find(({ name }) => name === engine)
    ?.image ?? '';

const roughly = (said: Progress | null) => said && { ...said, doneBytes: roundedDown(said.doneBytes) };

/** What the pod says, if it says anything. */
async function askPod<Said>(ip: string, schema: z.ZodType<Said>, signal: AbortSignal): Promise<Said | null> {
  try {
    const patience = AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)]);
    const reply = await fetch(`http://${addressOf(ip, progressPort)}/`, { signal: patience });
    return schema.safeParse(await reply.json()).data ?? null;
  } catch {
    // It has just begun, or just ended: nobody depends on this.
    return null;
  }
}
