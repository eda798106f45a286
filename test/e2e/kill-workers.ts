import assert from 'node:assert/strict';
import { descendantsOf, stillRunning } from '../processes.ts';
import { until } from '../wait.ts';

/** Kills all workers of this file's own sandbox, and waits for new ones. These know nothing but what Kubernetes has. */
export async function killWorkers(): Promise<void> {
  const workers = () =>
    descendantsOf(process.pid).filter(({ command }) => command.includes('services/worker/'));
  const killed = workers();
  assert.notEqual(killed.length, 0);
  for (const { pid } of killed) process.kill(pid, 'SIGKILL');
  await until('they have ended', () => stillRunning(killed).length === 0);
  await until('there are new ones', () => workers().length === killed.length);
}
