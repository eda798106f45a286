import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { foreignServiceOf, workloadOf, workloadSpecOf } from '../../../libs/members/adoption/facts.ts';
import { beforeOf } from '../../../libs/members/adoption/services.ts';
import { podSpecOf } from './container.ts';
import { listIn, type Place, referenceOf } from './place.ts';
import type { Source } from './source.ts';

/** The objects around a source: its replicas, the Services of its clients, and what must outlive its chart. */
export interface Surroundings {
  /** The source's first. */
  workloads: KubeObject[];
  services: KubeObject[];
  /** Secrets and PVCs. */
  kept: KubeObject[];
  problems: string[];
  lost: string[];
}

type Labels = Record<string, string | undefined>;

const matches = (selector: Labels, labels: Labels = {}): boolean =>
  Object.entries(selector).every(([key, value]) => labels[key] === value);

const podLabelsOf = (workload: KubeObject): Labels =>
  workloadSpecOf(workload).template?.metadata?.labels ?? {};

/** Charts name it by these labels. Its Service would serve stale data for ever. */
function isReplicaOf(source: KubeObject, other: KubeObject): boolean {
  const [its, theirs] = [podLabelsOf(source), podLabelsOf(other)];
  const isShared = (label: string) => its[label] !== undefined && its[label] === theirs[label];
  return (
    other.metadata.uid !== source.metadata.uid &&
    ['app.kubernetes.io/instance', 'app.kubernetes.io/name'].every(isShared) &&
    /^(read|replica|secondary|slave)$/.test(theirs['app.kubernetes.io/component'] ?? '')
  );
}

/** The Service that stays with the source. The pod `<cluster>-source` would resolve its own name to itself. */
export const stayingService = (cluster: string): string => `${cluster}-old`;

/** `secrets`: those that the cluster's spec names, beside the ones of the source's pod. */
export async function surroundingsOf(
  place: Place,
  source: Source,
  cluster: string,
  secrets: string[] = [],
): Promise<Surroundings> {
  const { kube, namespace } = place;
  const { workload, pod, port, container, initContainers, companion } = source;
  const replicas = (await listIn(place, resourceTypes.statefulSet)).filter((each) =>
    isReplicaOf(workload, each),
  );
  const workloads = [workload, ...replicas];
  const pods = await listIn(place, resourceTypes.pod);
  const isOwn = ({ metadata }: KubeObject): boolean =>
    workloads.some((each) => matches(workloadSpecOf(each).selector?.matchLabels ?? {}, metadata.labels));
  const selected = (service: KubeObject): KubeObject[] => {
    const { selector } = foreignServiceOf(service);
    return Object.keys(selector).length === 0
      ? []
      : pods.filter(({ metadata }) => matches(selector, metadata.labels));
  };
  const facts = workloads.map((each): Parameters<typeof beforeOf>[2][number] => [
    referenceOf(each),
    workloadOf(each),
  ]);
  const portsOf = (service: KubeObject) =>
    beforeOf('', foreignServiceOf(service), facts, port, companion?.port).targetPorts;
  const services = (await listIn(place, resourceTypes.service)).filter(
    (each) =>
      each.metadata.name !== stayingService(cluster) &&
      selected(each).some(isOwn) &&
      Object.keys(portsOf(each)).length > 0,
  );
  const pvcs = pods
    .filter(isOwn)
    .flatMap(
      (each) =>
        podSpecOf(each).volumes?.flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []) ?? [],
    );
  const ofPod = [container, ...initContainers, ...(companion ? [companion.container] : [])].flatMap((each) =>
    each.secrets.flatMap(({ secret }) => secret?.name ?? []),
  );
  const kept = await Promise.all([
    ...[...new Set([...ofPod, ...secrets])].map((name) => kube.get(resourceTypes.secret, namespace, name)),
    ...[...new Set(pvcs)].map((name) => kube.get(resourceTypes.claim, namespace, name)),
  ]);
  const classes = kept.flatMap(
    (each) => (each?.['spec'] as { storageClassName?: string } | undefined)?.storageClassName ?? [],
  );
  const sidecars = podSpecOf(pod).containers.filter(
    ({ image }) => image !== container.image && image !== companion?.container.image,
  );
  const naming = (what: string, names: string[]): string[] =>
    names.length > 0 ? [`${what}: ${names.join(', ')}`] : [];
  return {
    ...{ workloads, services, kept: kept.filter((each) => each !== undefined) },
    problems: services.length === 0 ? [`no Service leads to port ${port} of ${referenceOf(workload)}`] : [],
    lost: [
      "the pod's resources, placement, labels and annotations, and what selects it by them, such as a PDB or a PodMonitor: see spec.pod",
      ...naming('the StorageClass of its PVCs, unless it is the default or you set it', [
        ...new Set(classes),
      ]),
      ...naming(
        'these init containers',
        (podSpecOf(pod).initContainers ?? []).map(({ name }) => name),
      ),
      ...naming(
        'these sidecars',
        sidecars.map(({ name }) => name),
      ),
      ...naming(
        'the other ports of these Services',
        services
          .filter((each) => foreignServiceOf(each).ports.length > Object.keys(portsOf(each)).length)
          .map(referenceOf),
      ),
      ...(pvcs.length === 0 ? ['the way back: the source has no PVC, so its data ends with its pod'] : []),
    ],
  };
}
