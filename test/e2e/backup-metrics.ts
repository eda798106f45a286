import { until } from '../support/wait.ts';
import type { Stage } from './stage.ts';

/** A watcher's backup metrics for a cluster, by name suffix, once it has seen the latest drill fail. */
export const metricsAfterFailedDrill = ({ operator, namespace }: Stage, cluster: string) =>
  until('the metrics tell of the drill', async () => {
    const [url = ''] = await operator.metricsUrls('watcher');
    const text = await fetch(url).then(
      (reply) => reply.text(),
      // Another test may have killed that watcher.
      () => '',
    );
    const whose = `cluster_namespace="${namespace}",engine="\\w+",cluster="${cluster}"`;
    const lines = text.matchAll(RegExp(`^quorate_(\\w+)\\{kube="[^"]+",${whose}\\} (\\S+)$`, 'gm'));
    const values: Record<string, number> = Object.fromEntries(
      [...lines].map(([, name, value]) => [name, Number(value)]),
    );
    return values['drill_failed'] === 1 && values;
  });
