import { setTimeout as sleep } from 'node:timers/promises';
import { isError, messageOf } from '../../libs/errors/catalogue.ts';
import { connectKube } from '../../libs/kube/client.ts';
import { type KubeObject, labels } from '../../libs/kube/object.ts';
import { watchObjects } from '../../libs/kube/watch.ts';
import { createTestLog } from '../support/log.ts';
import { createRandom, type Random } from '../support/random.ts';
import { until } from '../support/wait.ts';
import { configMapType, toy, toyType } from './engine/resource.ts';
import type { Stand } from './stand.ts';

/**
 * Continuously creates, changes and deletes many clusters, and tampers with their ConfigMaps. A seed determines the
 * operations, and a model tracks each cluster's desired state.
 */
export interface Storm {
  /** Injects a fault during a storm, makes some more changes, and waits until all is `settled`. */
  around(disturb: () => Promise<void>): Promise<void>;
  /** Resolves when so many more changes were made. */
  changes(count: number): Promise<void>;
  /** Outside a storm, gives each cluster a new value. */
  changeAll(): Promise<void>;
  /** Outside a storm, waits until every cluster matches its latest spec and deleted ones have left nothing behind. */
  settled(): Promise<void>;
  close(): Promise<void>;
}

const namespace = 'default';
export const clusterCount = 40;
/** The number of concurrent changes, and the maximum pause after each. */
const laneCount = 5;
const longestRestMs = 600;
/** The number of changes before and after a fault. */
const enough = 10;

interface Cluster {
  name: string;
  /** The desired value; `undefined` if deleted or never created. */
  value?: number | undefined;
  uid: string;
}

export async function createStorm({ kubeconfigPath, membersUrl, tellMember }: Stand): Promise<Storm> {
  const seed = Number(process.env['SEED'] ?? Math.floor(Math.random() * 1e6));
  // Longer than any test freezes the API.
  const kube = connectKube({ id: 'local', kubeconfigPath, timeoutMs: 120_000 });
  const stop = new AbortController();
  const clusters = Array.from(
    { length: clusterCount },
    (_, index): Cluster => ({ name: `cluster-${index}`, uid: '' }),
  );
  const lanes = Array.from({ length: laneCount }, (_, lane) => ({
    random: createRandom(seed, `lane ${lane}`),
    clusters: clusters.filter((_, index) => index % laneCount === lane),
  }));
  // One shared member, slow enough that reconciles are always running and tasks always waiting.
  const member = 'of-the-storm';
  await tellMember(member, { says: 'well', afterMs: 100 });
  const specOf = (value: number) => ({
    value: String(value),
    memberUrl: `${membersUrl}/${member}`,
    // Only events trigger reconciles.
    lookAgainMs: 24 * 3_600_000,
  });
  let lastValue = 0;
  let changeCount = 0;

  const toys = new Map<string, KubeObject>();
  const configMaps = new Map<string, KubeObject>();
  /** The highest value of each ConfigMap, by uid. Values only grow, so a lower one is a stale write. */
  const highest = new Map<string, number>();
  const wentBack: string[] = [];
  const see = (objects: Map<string, KubeObject>, object: KubeObject) => {
    const { name, uid = '' } = object.metadata;
    objects.set(name, object);
    const [value, before] = [Number(heldIn(object)), highest.get(uid) ?? 0];
    if (value < before) wentBack.push(`${object.kind} ${name} went back from ${before} to ${value}`);
    if (value > before) highest.set(uid, value);
  };
  const follow = async (type: typeof toyType, objects: Map<string, KubeObject>) => {
    const given = { kube, type, namespace, log: createTestLog(), signal: stop.signal };
    const selector = type === configMapType ? { labels: { [labels.managedBy]: labels.managedByValue } } : {};
    for await (const change of watchObjects({ ...given, ...selector })) {
      if (change.type === 'listed') {
        objects.clear();
        for (const item of change.items) see(objects, item);
      } else if (change.type === 'deleted') objects.delete(change.object.metadata.name);
      else if (change.type !== 'listing') see(objects, change.object);
    }
  };
  const following = [follow(toyType, toys), follow(configMapType, configMaps)];

  async function setValue(cluster: Cluster): Promise<void> {
    const { name, value } = cluster;
    const isThere = value !== undefined;
    cluster.value = ++lastValue;
    const spec = specOf(cluster.value);
    const { metadata } = await persist(() =>
      isThere
        ? kube.patch(toyType, namespace, name, { spec })
        : kube.create(toyType, toy(namespace, name, spec)),
    );
    cluster.uid = metadata.uid ?? '';
  }

  async function change(cluster: Cluster, random: Random): Promise<void> {
    const { name } = cluster;
    const chance = random.below(10);
    const configMap = configMaps.get(name);
    if (cluster.value === undefined || configMap === undefined) return setValue(cluster);
    const { uid = '' } = configMap.metadata;
    if (chance === 0) {
      cluster.value = undefined;
      await persist(() => kube.delete(toyType, namespace, name, { uid: cluster.uid }));
    } else if (chance === 1) await byHand(() => kube.delete(configMapType, namespace, name, { uid }));
    else if (chance === 2) {
      const spoilt = { metadata: { uid }, data: { value: 'spoilt' } };
      await byHand(() => kube.patch(configMapType, namespace, name, spoilt));
    } else await setValue(cluster);
  }

  async function rage(signal: AbortSignal): Promise<void> {
    const work = lanes.map(async ({ clusters: own, random }) => {
      while (!signal.aborted) {
        await change(random.pick(own), random);
        changeCount++;
        await sleep(random.below(longestRestMs));
      }
    });
    await Promise.all(work);
  }

  /** How the cluster differs from its desired state. */
  function lateOf(cluster: Cluster): string[] {
    const { name } = cluster;
    const asked = askedOf(cluster);
    const toy = toys.get(name);
    const status = (toy?.['status'] ?? {}) as { value?: string; observedGeneration?: number };
    const held = heldIn(configMaps.get(name));
    const isReported = status.value === asked && status.observedGeneration === toy?.metadata.generation;
    const isDone = held === asked && (asked === undefined ? toy === undefined : isReported);
    if (isDone) return [];
    return [
      `${name} was last asked for ${asked}; its ConfigMap holds ${held}, its status ${JSON.stringify(status)}`,
    ];
  }

  const changes = async (count: number) => {
    const end = changeCount + count;
    await until(`${count} more changes`, () => changeCount >= end);
  };

  /** Adds the seed to an error. */
  const withSeed = (error: unknown) =>
    new Error(`${messageOf(error)}\nonce more: SEED=${seed} npm test -- pipeline`, { cause: error });

  const settled = async () => {
    const late = () => clusters.flatMap(lateOf);
    await until('every cluster is as asked for', () => late().length === 0).catch(() => {
      throw withSeed([`${late().length} clusters are late:`, ...late()].join('\n'));
    });
    if (wentBack.length > 0) throw withSeed(wentBack.splice(0).join('\n'));
  };

  return {
    changes,
    changeAll: async () => void (await Promise.all(clusters.map(setValue))),
    settled,
    async around(disturb) {
      const steady = new AbortController();
      const raging = rage(steady.signal);
      const disturbing = async () => {
        await changes(enough);
        await disturb();
        await changes(enough);
      };
      try {
        await Promise.race([raging, disturbing()]);
      } catch (error) {
        throw withSeed(error);
      } finally {
        steady.abort();
      }
      await raging;
      await settled();
    },
    async close() {
      stop.abort();
      await Promise.all(following);
      await kube.close();
    },
  };
}

/** What the ConfigMap must hold; `undefined` where there must be none. */
const askedOf = ({ value }: Cluster): string | undefined => (value === undefined ? undefined : String(value));

/** The value in a cluster's spec or in a ConfigMap. */
function heldIn(object: KubeObject | undefined): string | undefined {
  const { data, spec } = (object ?? {}) as { data?: { value?: string }; spec?: { value?: string } };
  return (data ?? spec)?.value;
}

/** Retries after a connect timeout on a frozen API, since no request was sent. */
async function persist<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
  const asked = async () => {
    try {
      return { answer: await ask() };
    } catch (error) {
      if (!isError(error, 'KUBE_UNREACHABLE')) throw error;
      return undefined;
    }
  };
  return (await until('the API answers', asked)).answer;
}

/** The object has changed or is gone, or the API is unreachable. */
const spared = ['KUBE_CONFLICT', 'KUBE_REFUSED', 'KUBE_UNREACHABLE'] as const;

/** Acts on a recently seen object, if that is still possible. */
async function byHand(act: () => Promise<unknown>): Promise<void> {
  try {
    await act();
  } catch (error) {
    if (!spared.some((code) => isError(error, code))) throw error;
  }
}
