import { randomBytes } from 'node:crypto';
import { basename } from 'node:path';
import { after } from 'node:test';
import type { KubeObject } from '../../libs/kube/object.ts';
import type { StandingBlock } from '../../libs/reconciler/blocked.ts';
import type { Servers } from '../../libs/reconciler/local-programs.ts';
import { until } from '../support/wait.ts';
import { type Bench, readBench } from './bench/bench.ts';
import { allServers } from './bench/sandbox.ts';
import { type Place, startPlace } from './bench/start.ts';
import { checkCanary } from './canary.ts';
import { clusterKinds } from './kinds.ts';
import { type Watched, watch } from './watched.ts';

/** A running Quorate and a namespace of a test file's own, and kubectl to speak to it as a person would. */
export interface Stage extends Omit<Place, 'kubectl' | 'end'> {
  /** The namespace is the one that kubectl takes where it is told none. */
  readonly kubeconfigPath: string;
  /** Runs kubectl and returns what it printed; throws an error with what it said (`stderr`) when it fails. */
  kubectl(...args: string[]): Promise<string>;
  /** What kubectl says when it refuses; fails when it does not refuse. */
  refused(manifest: object): Promise<string>;
  apply(manifest: object): Promise<string>;
  /** As `apply`, with another of kubectl's verbs that take a file, e.g. `replace`. */
  feed(verb: string, manifest: object, ...args: string[]): Promise<string>;
  /** `undefined` where there is none. */
  get(kind: string, name: string): Promise<KubeObject | undefined>;
  list(kind: string, selector?: string): Promise<KubeObject[]>;
  stop(): Promise<void>;
}

/**
 * Opens a stage for the tests of this file, and a watch of all that happens on it; both end after the last test.
 * What it is on is said by the environment (`readBench`). A file that `killsServices` gets a sandbox of its own in place
 * of the shared one. So does one that needs `more` servers than that has. A sandbox of its own has only the `servers` that
 * are named, since each is downloaded first.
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
  const file = basename(process.argv[1] ?? 'test').replace(/\.test\.ts$/, '');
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

/** The stage on a place that Quorate already runs for. */
export function stageAt(place: Place): Stage {
  const { kubectl, end, ...rest } = place;
  return {
    ...rest,
    kubeconfigPath: kubectl.kubeconfigPath,
    kubectl: kubectl.run,
    feed: kubectl.feed,
    apply: (manifest) => kubectl.feed('apply', manifest),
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

export interface EtcdClusterStatus {
  phase?: string;
  reason?: string;
  size?: number;
  readyMembers?: number;
  observedGeneration?: number;
  members?: { ready?: string[]; unready?: string[] };
  conditions?: { type: string; status: string; reason: string; message: string }[];
  blocked?: StandingBlock;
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
