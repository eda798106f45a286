import { randomBytes } from 'node:crypto';
import { basename } from 'node:path';
import { after } from 'node:test';
import type { KubeObject } from '../../libs/kube/object.ts';
import type { BlockedStatus } from '../../libs/reconciler/blocked.ts';
import type { Servers } from '../../libs/reconciler/local-programs.ts';
import { until } from '../support/wait.ts';
import { type Bench, readBench } from './bench/bench.ts';
import { allServers } from './bench/sandbox.ts';
import { type Place, startPlace } from './bench/start.ts';
import { checkCanary } from './canary.ts';
import { clusterKinds } from './kinds.ts';
import { withOptInProtections } from './opt-in.ts';
import { type Watched, watch } from './watched.ts';

/** A running Quorate, a namespace for one test file, and kubectl. */
export interface Stage extends Omit<Place, 'kubectl' | 'end'> {
  /** Its default namespace is the test file's. */
  readonly kubeconfigPath: string;
  /** Returns stdout; on failure throws an error with `stderr`. */
  kubectl(...args: string[]): Promise<string>;
  /** Returns kubectl's error; fails if the manifest is accepted. */
  refused(manifest: object): Promise<string>;
  apply(manifest: object): Promise<string>;
  /** As `apply`, with another of kubectl's verbs that take a file, e.g. `replace`. */
  feed(verb: string, manifest: object, ...args: string[]): Promise<string>;
  /** `undefined` if not found. */
  get(kind: string, name: string): Promise<KubeObject | undefined>;
  list(kind: string, selector?: string): Promise<KubeObject[]>;
  stop(): Promise<void>;
}

/**
 * Opens a stage for this file and watches it until the last test ends. `readBench` selects the environment. A file that
 * `killsServices` or needs `more` servers gets its own sandbox. That sandbox has only the named `servers`, since each
 * must be downloaded.
 */
export async function openStage({
  killsServices = false,
  servers = allServers,
  more = [] as Servers[],
} = {}): Promise<{ stage: Stage; watched: Watched }> {
  const shared = readBench();
  const isOwn = (killsServices || more.length > 0) && shared?.kubernetes === 'sandbox';
  const stage = await startStage(isOwn ? undefined : shared, [...servers, ...more]);
  const watched = watch(stage);
  after(async () => {
    await watched.stop();
    try {
      await checkCanary(stage);
    } finally {
      await stage.stop();
    }
  });
  return { stage, watched };
}

async function startStage(bench: Bench | undefined, servers: Servers[]): Promise<Stage> {
  const file = basename(process.argv[1] ?? 'test').replace(/(\.test)?\.ts$/, '');
  const place = await startPlace(bench, `e2e-${file}-${randomBytes(2).toString('hex')}`, servers);
  try {
    // An earlier release has fewer kinds, and Helm has waited for them.
    if (bench?.kubernetes !== 'real' || bench.fromRelease === undefined) await untilServed(place);
  } catch (error) {
    await place.end();
    throw error;
  }
  return stageAt(place);
}

/** Waits until the API knows the kinds of all clusters. */
export const untilServed = ({ kubectl }: Pick<Place, 'kubectl'>) =>
  until('the CRDs are installed', () =>
    kubectl.run('wait', '--for=condition=Established', ...clusterKinds.map((kind) => `crd/${kind}`)).then(
      () => true,
      () => false,
    ),
  );

/** A stage in a namespace that Quorate already manages. */
export function stageAt(place: Place): Stage {
  const { kubectl, end, ...rest } = place;
  const isOfRelease = place.bench.kubernetes === 'real' && place.bench.fromRelease !== undefined;
  return {
    ...rest,
    kubeconfigPath: kubectl.kubeconfigPath,
    kubectl: kubectl.run,
    feed: kubectl.feed,
    apply: (manifest) => kubectl.feed('apply', isOfRelease ? manifest : withOptInProtections(manifest)),
    get: kubectl.get,
    list: (kind, selector) => kubectl.list(kind, ...(selector === undefined ? [] : ['-l', selector])),
    async refused(manifest) {
      try {
        await kubectl.feed('apply', manifest);
      } catch (error) {
        return String((error as { stderr?: string }).stderr);
      }
      throw new Error('the API took it, and should have refused it');
    },
    stop: end,
  };
}

/** From now on the namespace admits only pods that meet Pod Security `restricted`. That rules out `stage.node`. */
export const enforceRestricted = ({ kubectl, namespace }: Stage): Promise<string> =>
  kubectl('label', 'namespace', namespace, 'pod-security.kubernetes.io/enforce=restricted', '--overwrite');

export interface EtcdClusterStatus {
  phase?: string;
  reason?: string;
  size?: number;
  readyMembers?: number;
  observedGeneration?: number;
  members?: { ready?: string[]; unready?: string[] };
  conditions?: { type: string; status: string; reason: string; message: string }[];
  blocked?: BlockedStatus;
  [field: string]: unknown;
}

export const statusOf = (resource: KubeObject | undefined): EtcdClusterStatus =>
  (resource?.['status'] ?? {}) as EtcdClusterStatus;

export const conditionOf = (resource: KubeObject | undefined, type: string) =>
  statusOf(resource).conditions?.find((condition) => condition.type === type);

/** An EtcdCluster as a user writes it. */
export function etcdCluster(name: string, spec: object): object {
  return { apiVersion: 'etcd.database.coreos.com/v1beta2', kind: 'EtcdCluster', metadata: { name }, spec };
}
