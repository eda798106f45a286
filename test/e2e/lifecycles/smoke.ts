import { after, describe } from 'node:test';
import type { Seen } from '../cluster.ts';
import { restoreCopy } from './backup.ts';
import { imageChecks } from './image-checks.ts';
import { type Lifecycle, phases, sequentialPhases } from './lifecycle.ts';
import { runningCluster } from './running-cluster.ts';

/** Create, failover, backup and restore of one cluster. Clients write all the time, and no acknowledged write may be missing. */
export function smokeTest(
  seen: Seen,
  name: string,
  lifecycle: Lifecycle,
  check = seen.stage.bench.kubernetes === 'real' ? imageChecks[name] : undefined,
): void {
  describe(`${name} (${lifecycle.engine})`, { concurrency: 1 }, () => {
    const cluster = runningCluster(seen, name, lifecycle);
    const phase = sequentialPhases();
    after(cluster.remove);

    phase('it is created and takes writes', async () => {
      await phases['it is created'](cluster);
      await cluster.servesAll();
    });

    phase("the leader's pod is lost", async (t) => {
      await phases['a pod is lost: it returns with its data'](cluster);
      await cluster.servesAll();
      t.diagnostic(cluster.takePause());
    });

    if (check) phase(check.title, () => check.run(cluster));

    phase('its backup is restored into a new cluster, and both are read back', async () => {
      const copy = await restoreCopy(cluster);
      await copy.verify();
      await cluster.finish();
    });
  });
}
