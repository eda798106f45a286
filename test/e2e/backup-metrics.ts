import { until } from '../support/wait.ts';
import type { Stage } from './stage.ts';

/** What a watcher says of the backups of a cluster, once it knows that the latest drill has failed: by the ends of the metrics' names. */
export const metricsAfterFailedDrill = ({ operator, namespace }: Stage, cluster: string) =>
  until('the metrics tell of the drill', async () => {
    const [url = ''] = await operator.metricsUrls('watcher');
    const text = await fetch(url).then(
      (reply) => reply.text(),
      // Another test may have ended that watcher.
      () => '',
    );
    const whose = `cluster_namespace="${namespace}",engine="\\w+",cluster="${cluster}"`;
    const lines = text.matchAll(RegExp(`^quorate_(\\w+)\\{kube="[^"]+",${whose}\\} (\\S+)$`, 'gm'));
    const values: Record<string, number> = Object.fromEntries(
      [...lines].map(([, name, value]) => [name, Number(value)]),
    );
    return values['drill_failed'] === 1 && values;
  });
