import { until } from '../support/wait.ts';
import { type Stage, statusOf } from './stage.ts';

/**
 * Force-deletes objects as one simultaneous loss. The cluster is paused meanwhile: kubectl deletes one at a time, and a
 * single lost member would be replaced.
 */
export async function loseAtOnce(stage: Stage, name: string, ...what: string[]): Promise<void> {
  const pause = (paused: boolean) =>
    stage.kubectl('patch', 'etcd', name, '--type=merge', '-p', JSON.stringify({ spec: { paused } }));
  await pause(true);
  await until(
    `${name} is paused`,
    async () => statusOf(await stage.get('etcd', name)).controlPaused === true,
  );
  await stage.kubectl('delete', ...what, '--force', '--grace-period=0');
  await pause(false);
}
