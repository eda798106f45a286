import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseAllDocuments } from 'yaml';
import type { KubeObject } from '../../libs/kube/object.ts';
import type { Kubectl } from '../e2e/bench/kubectl.ts';
import { isReady } from '../e2e/watched.ts';
import type { Fields } from '../explore/checks/objects.ts';
import { type Engine, engineNames, engineOf, merged } from '../explore/engines.ts';
import { execute } from '../kubernetes/nodes.ts';
import { until } from '../support/wait.ts';

/** An example of deploy/examples/apps on the test cluster. */

export const engineFor = ({ kind }: KubeObject): Engine | undefined =>
  engineNames.map(engineOf).find(({ type }) => type.kind === kind);

/** No node can pull an image. That of ZooKeeper has bash and Temurin's Java, and the program's files are mounted into it. */
function standIn(spec: Fields, packages: string, inImage: Record<string, string>): Fields {
  const { volumes = [], volumeMounts = [] } = Object(spec['pod']);
  const files = Object.entries(inImage).map(([mountPath, source], index) => ({
    volume: { name: `image-${index}`, hostPath: { path: join(packages, source) } },
    mount: { name: `image-${index}`, mountPath, readOnly: true },
  }));
  const pod = {
    volumes: [...volumes, ...files.map(({ volume }) => volume)],
    volumeMounts: [...volumeMounts, ...files.map(({ mount }) => mount)],
  };
  return merged(spec, {
    image: `docker.io/library/zookeeper:${engineOf('zookeeper').fitted['version']}`,
    pod,
  });
}

/** Only the images, volumes and heaps change, to those that the test machine has. */
export function readManifest(
  name: string,
  packages: string,
  inImage: Record<string, string> = {},
): KubeObject[] {
  const documents = parseAllDocuments(readFileSync(`deploy/examples/apps/${name}.yaml`, 'utf8'));
  return documents.map((document) => {
    const object: KubeObject = document.toJS();
    const [engine, spec] = [engineFor(object), object['spec'] as Fields];
    if (!engine) return object;
    return {
      ...object,
      spec: engine.name === 'app' ? standIn(spec, packages, inImage) : merged(engine.fitted, spec),
    };
  });
}

export const listOf = (items: KubeObject[]): object => ({ apiVersion: 'v1', kind: 'List', items });

const idOf = ({ apiVersion, kind, metadata }: KubeObject): string[] => [
  `${kind}.${apiVersion.split('/')[0]}/${metadata.name}`,
  `--namespace=${metadata.namespace}`,
];

interface Status {
  conditions?: { type: string; status: string; reason: string; message: string }[];
}

/** Waits until each cluster, User, Database and Topic is Ready. */
export async function untilReady(kubectl: Kubectl, objects: KubeObject[]): Promise<void> {
  for (const object of objects.filter(({ apiVersion }) => apiVersion !== 'v1')) {
    let conditions: Status['conditions'];
    async function hasCondition(): Promise<boolean> {
      const wait = ['wait', ...idOf(object), '--for=condition=Ready', '--timeout=20s'];
      await kubectl.run(...wait).catch(() => undefined);
      const { status } = JSON.parse(await kubectl.run('get', ...idOf(object), '-o', 'json'));
      conditions = (status as Status | undefined)?.conditions;
      const holds = (name: string) =>
        conditions?.some(({ type, status: is }) => type === name && is === 'True');
      // MySQL's Ready only means Available.
      if (holds('Ready') && holds('Reconciling')) await sleep(2000);
      return holds('Ready') === true && !holds('Reconciling');
    }
    await until('it is Ready', hasCondition, engineFor(object) ? 480_000 : 90_000).catch((cause: unknown) => {
      const ready = conditions?.filter(({ type }) => /Ready|Blocked|Degraded/.test(type));
      throw new Error(`${idOf(object)[0]} is not Ready: ${JSON.stringify(ready)}`, { cause });
    });
  }
}

/** A switchover is refused while a new logical slot is not synced, and the replicas can sync it only after a later write. */
async function untilSlotsAreSynced(
  kubectl: Kubectl,
  cluster: KubeObject,
  write: () => Promise<unknown>,
): Promise<void> {
  const path = 'jsonpath={.status.conditions[?(@.type=="SlotsSurviveFailover")].status}';
  async function isSynced(): Promise<boolean> {
    if ((await kubectl.run('get', ...idOf(cluster), '-o', path)) === 'True') return true;
    await write();
    await sleep(2000);
    return false;
  }
  await until('the replicas have the logical slots', isSynced, 240_000);
}

/** An engine without a primary loses the pod of its first member instead. */
export async function switchOver(
  kubectl: Kubectl,
  objects: KubeObject[],
  write: () => Promise<unknown>,
): Promise<void> {
  for (const object of objects) {
    const { namespace = '', name } = object.metadata;
    const engine = engineFor(object);
    if (!engine) continue;
    const members = ['--namespace', namespace, '--selector', `quorate.io/cluster=${name},quorate.io/member`];
    const [first, ...others] = await kubectl.list('pods', ...members);
    if (Object(object['spec']).config?.wal_level === 'logical')
      await untilSlotsAreSynced(kubectl, object, write);
    if (engine.switchesOver) {
      // The first member bootstraps the cluster, but need not win an election.
      const cli = [`KUBECONFIG=${kubectl.kubeconfigPath}`, process.execPath, 'services/cli/main.ts'];
      const key = `${engine.name}/${namespace}/${name}`;
      const [{ members: all }] = JSON.parse(await execute('env', ...cli, 'status', key, '-o', 'json'));
      const replica = (all as { name: string; role?: string }[]).find(
        ({ role }) => !/primary|leader/.test(role ?? ''),
      );
      await execute('env', ...cli, 'switchover', '--yes', key, replica?.name ?? '');
      continue;
    }
    await kubectl.run('delete', 'pod', first?.metadata.name ?? '', '--namespace', namespace);
    const isWhole = async () =>
      (await kubectl.list('pods', ...members)).filter(isReady).length > others.length;
    await until('its member is back', isWhole, 240_000);
  }
}
