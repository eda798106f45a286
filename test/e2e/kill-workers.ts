import assert from 'node:assert/strict';
import type { KubeObject } from '../../libs/kube/object.ts';
import { descendantsOf, stillRunning } from '../support/processes.ts';
import { until } from '../support/wait.ts';
import { realBenchOf } from './bench/bench.ts';
import type { Stage } from './stage.ts';
import { isReady } from './watched.ts';

/** Kills all workers of this file's own sandbox and waits for new ones, which know only what is in Kubernetes. */
export async function killWorkers(): Promise<void> {
  const workers = () =>
    descendantsOf(process.pid).filter(({ command }) => command.includes('services/worker/'));
  const killed = workers();
  assert.notEqual(killed.length, 0);
  for (const { pid } of killed) process.kill(pid, 'SIGKILL');
  await until('they have ended', () => stillRunning(killed).length === 0);
  await until('there are new ones', () => workers().length === killed.length);
}

/** The same on a real Kubernetes, for a file that runs alone. Also deletes the pods, to avoid the restart backoff. */
export async function killWorkerPods(stage: Stage): Promise<void> {
  const workers = [
    '--namespace',
    realBenchOf(stage).operatorNamespace,
    '-l',
    'app.kubernetes.io/component=worker',
  ];
  const list = async () =>
    JSON.parse(await stage.kubectl('get', 'pods', ...workers, '-o', 'json')).items as KubeObject[];
  const killed = await list();
  assert.notEqual(await stage.node.signal(killed, 'SIGKILL'), 0);
  await stage.kubectl('delete', 'pods', ...workers, '--force', '--grace-period=0');
  const areBack = async () => (await list()).filter(isReady).length === killed.length;
  await until('there are new ones', areBack, 180_000);
}
