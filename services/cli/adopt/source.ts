import { databases } from '../../../libs/engines/index.ts';
import type { ReadableKube } from '../../../libs/kube/kube.ts';
import { type KubeObject, refersTo, resourceTypes } from '../../../libs/kube/object.ts';
import { parseWorkload, sourceSelector, workloadType } from '../../../libs/members/adoption/workloads.ts';
import { repositoryOf } from '../../../libs/members/spec/image.ts';
import type { AdoptionDriver, Login } from '../../../libs/reconciler/adoption.ts';
import type { Engine } from '../../../libs/reconciler/contract.ts';
import type { SourceDriver, SourceServer } from '../../../libs/reconciler/source.ts';
import { openTunnel } from '../remote/tunnel.ts';
import { type Container, podSpecOf, type ReadContainer, readContainer } from './container.ts';
import { type Place, refusal } from './place.ts';

/** Finds the database in a workload, and connects to it. */

interface Adoptable {
  engine: Engine;
  driver: SourceDriver;
  adoption: AdoptionDriver;
}

export interface Source extends Adoptable {
  workload: KubeObject;
  pod: KubeObject;
  container: ReadContainer;
  initContainers: ReadContainer[];
  port: number;
  /** Through a tunnel. */
  serverFor(login: Login): SourceServer;
  /** The same port of another pod. */
  otherServer(pod: string, login: Login): Promise<SourceServer>;
  /** Set if the pod runs the server of `AdoptionDriver.companion`. */
  companion?: Companion | undefined;
}

interface Companion {
  port: number;
  container: ReadContainer;
  /** Opens a tunnel to that server in a pod of the source. */
  reach(pod: string): Promise<(login: Login) => SourceServer>;
}

export const getWorkload = ({ kube, namespace }: Place, reference: string): Promise<KubeObject | undefined> =>
  kube.get(workloadType(reference), namespace, parseWorkload(reference).name);

export const isRunning = (pod: KubeObject): boolean =>
  (pod['status'] as { phase?: string })?.phase === 'Running';

/** `engineName`: for an image that has another name. */
export async function reachSource(
  place: Place,
  reference: string,
  engineName: string | undefined,
): Promise<Source> {
  const { kube, namespace, signal } = place;
  const workload = await getWorkload(place, reference);
  if (!workload) throw refusal(`there is no ${reference} in namespace ${namespace}`);
  const pod = await findSourcePod(kube, workload, signal);
  if (!pod || !isRunning(pod))
    throw refusal(`${reference} must have a running first pod, or as a Deployment exactly one pod`);
  const { container, ...adoptable } = await databaseIn(podSpecOf(pod).containers, engineName);
  const port = portOf(container, adoptable.adoption);
  const local = await openTunnel({ namespace, name: pod.metadata.name }, port, signal);
  return {
    ...{ ...adoptable, workload, pod, port },
    container: await readContainer(place, pod, container),
    initContainers: await Promise.all(
      (podSpecOf(pod).initContainers ?? []).map((each) => readContainer(place, pod, each)),
    ),
    serverFor: (login) => serverAt(local, login),
    otherServer: async (name, login) => serverAt(await openTunnel({ namespace, name }, port, signal), login),
    companion: await companionIn(place, pod, adoptable.adoption),
  };
}

const hasPort = ({ ports = [] }: Container, port: number | undefined): boolean =>
  ports.some(({ containerPort }) => containerPort === port);

async function companionIn(
  place: Place,
  pod: KubeObject,
  adoption: AdoptionDriver,
): Promise<Companion | undefined> {
  const { port } = adoption.companion ?? {};
  const container = podSpecOf(pod).containers.find((each) => hasPort(each, port));
  if (!container || port === undefined) return undefined;
  return {
    port,
    container: await readContainer(place, pod, container),
    async reach(name) {
      const local = await openTunnel({ namespace: place.namespace, name }, port, place.signal);
      return (login) => serverAt(local, login);
    },
  };
}

/** It may run the database's image. */
const isOnlyCompanion = (container: Container, { port, companion }: AdoptionDriver): boolean =>
  hasPort(container, companion?.port) && !hasPort(container, port);

const serverAt = (port: number, { username, password }: Login): SourceServer => ({
  ...{ host: '127.0.0.1', port, tls: undefined },
  ...{ username, password: password?.text },
});

function portOf({ ports = [] }: Container, { port: usual }: AdoptionDriver): number {
  const [only, ...others] = ports;
  return only && others.length === 0 ? only.containerPort : usual;
}

const imageName = ({ image }: Container): string => repositoryOf(image).split('/').at(-1) ?? '';

async function databaseIn(
  containers: Container[],
  engineName: string | undefined,
): Promise<Adoptable & { container: Container }> {
  const adoptable: Adoptable[] = [];
  for (const engine of databases) {
    const driver = await engine.copying?.source?.();
    if (driver?.adoption) adoptable.push({ engine, driver, adoption: driver.adoption });
  }
  const named = adoptable.filter(({ engine }) => engine.name === engineName);
  // A sidecar may run the image of another database.
  for (const container of containers) {
    const found = (engineName ? named : adoptable).find(
      ({ adoption }) => adoption.images.test(imageName(container)) && !isOnlyCompanion(container, adoption),
    );
    if (found) return { ...found, container };
  }
  const [[chosen], [first]] = [named, containers];
  if (chosen && first) {
    return { ...chosen, container: containers.find((each) => hasPort(each, chosen.adoption.port)) ?? first };
  }
  const words = engineName ? [engineName] : containers.flatMap((each) => imageName(each).split(/[^a-z]+/));
  const other = databases.find(
    (each) => words.includes(each.name) && !adoptable.some(({ engine }) => engine === each),
  );
  if (other)
    throw refusal(
      `${other.name} cannot be adopted. See docs/engines/${other.name}.md, and "Copy once" in docs/operations/migration.md`,
    );
  const choices = adoptable.map(({ engine }) => engine.name).join(', ');
  throw refusal(`no container runs a known image. Name the database with --engine: ${choices}`);
}

/** `undefined` unless there is exactly one, and it is the workload's own. */
async function findSourcePod(
  kube: ReadableKube,
  workload: KubeObject,
  signal: AbortSignal,
): Promise<KubeObject | undefined> {
  const { namespace = '', name, uid } = workload.metadata;
  const { items } = await kube.list(resourceTypes.pod, {
    namespace,
    labels: sourceSelector(workload),
    signal,
  });
  const [pod, ...others] = items.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const { ownerReferences = [], labels = {} } = pod?.metadata ?? {};
  const replicaSet = `${name}-${labels['pod-template-hash']}`;
  const isOwn = ownerReferences.some(
    (owner) => owner.uid === uid || refersTo(owner, { group: 'apps', kind: 'ReplicaSet' }, replicaSet),
  );
  return isOwn && others.length === 0 ? pod : undefined;
}
