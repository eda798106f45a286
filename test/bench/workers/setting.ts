import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatKey } from '../../../libs/kube/key.ts';
import type { ProgramPaths } from '../../../services/cli/toolchain/programs.ts';
import { conditionOf } from '../../e2e/stage.ts';
import { type Stand, startStand } from '../../pipeline/stand.ts';
import { sumOf } from '../../support/metrics.ts';
import { until } from '../../support/wait.ts';
import { patiently } from '../installation.ts';
import { cpuOf } from '../load/costs.ts';
import { cpuShares } from './cpu-share.ts';
import { clusterType } from './fleet/copy.ts';
import { type Fleet, startFleet } from './fleet/fleet.ts';
import type { Servers } from './fleet/servers.ts';

/** What all measurements share: the fleet, a Quorate without a rate limit, and the CPU limit of its workers. */
export interface Setting {
  fleet: Fleet;
  stand: Stand;
  scaleWorkers(count: number, millicores?: number): Promise<void>;
  /** Limits each worker to so many millicores, or lifts the limit. */
  limitWorkers(millicores?: number): void;
  growTo(count: number): Promise<void>;
  /** Until every cluster is Ready, and the queue has no backlog. */
  untilSettled(): Promise<void>;
}

export const apiDelayMs = 5;

export const keyOf = ({ place }: Servers): string => formatKey({ engine: 'postgres', ...place });

export async function openSetting(opened: AsyncDisposableStack, programs: ProgramPaths): Promise<Setting> {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-workers-'));
  opened.defer(() => rm(dir, { recursive: true, force: true }));
  const shares = opened.use(cpuShares());
  const fleet = opened.use(await startFleet(join(dir, 'api')));
  const settings = { FLEET_PORT: String(fleet.membersPort) };
  const stand = await startStand({
    dir: join(dir, 'quorate'),
    programs,
    kubeconfigPath: fleet.kubeconfigPath,
    settings,
  });
  opened.defer(() => stand.stop());
  const limitWorkers: Setting['limitWorkers'] = (millicores) =>
    shares.set(
      stand.workers().map(({ pid }) => pid),
      millicores,
    );
  opened.defer(() => limitWorkers());
  const verbs = ['get', 'list', 'create', 'patch', 'delete'];
  await stand.setApiFaults(verbs.map((verb) => ({ verb, delayMs: apiDelayMs })));
  await stand.startWorkers(1);
  await until('the CRD is served', () => stand.kube.list(clusterType).catch(() => false));
  await stand.kube.create(clusterType, fleet.first());

  const isReady = (servers: Servers): boolean =>
    conditionOf(fleet.resourceOf(servers), 'Ready')?.status === 'True';
  async function untilSettled(): Promise<void> {
    await patiently('every cluster is Ready', () => fleet.clusters.every(isReady));
    // A reconcile that an event has triggered is confirmed by another one, 2 s later.
    for (let quietSeconds = 0; quietSeconds < 4; await sleep(1000))
      quietSeconds = (await stand.tasks.longestWaitMs()) < 1000 ? quietSeconds + 1 : 0;
  }
  await untilSettled();
  fleet.growTo(1);
  return {
    fleet,
    stand,
    limitWorkers,
    async scaleWorkers(count, millicores) {
      limitWorkers();
      await stand.scaleWorkers(count);
      limitWorkers(millicores);
    },
    untilSettled,
    async growTo(count) {
      // So that the watcher finds them in its first list, as after an upgrade.
      await stand.process('watcher').stop();
      fleet.growTo(count);
      await stand.process('watcher').start();
    },
  };
}

/** What one reconcile has cost. */
export interface Costs {
  reconciles: number;
  seconds: number;
  /** By process. `bench` is the API server, with the simulated nodes and servers. */
  cpuMs: Map<string, number>;
  requests: number;
}

export async function costsOf(stand: Stand, work: () => Promise<unknown>): Promise<Costs> {
  const read = async () => ({
    requests: sumOf(await stand.apiMetrics(), 'apiserver_request_total'),
    reconciles: await stand.passCount(),
    cpu: cpuOf(stand),
    atMs: performance.now(),
  });
  const before = await read();
  await work();
  const after = await read();
  const reconciles = after.reconciles - before.reconciles;
  const cpuMs = [...after.cpu].map(
    ([part, seconds]) => [part, ((seconds - (before.cpu.get(part) ?? 0)) * 1000) / reconciles] as const,
  );
  return {
    reconciles,
    seconds: (after.atMs - before.atMs) / 1000,
    cpuMs: new Map(cpuMs),
    requests: (after.requests - before.requests) / reconciles,
  };
}
