import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { chosenLifecycles, inGate } from './lifecycles/all.ts';
import { untilComplete } from './lifecycles/backup.ts';
import { phases } from './lifecycles/lifecycle.ts';
import { runningCluster } from './lifecycles/running-cluster.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';
import { s3Destination, startStoreForPods } from './store-for-pods.ts';

/** The backup disappears after a restore in place has verified it. `LIFE=kafka` chooses an engine. */

const seen = await openStage();
const { stage } = seen;
const s3 = await startStoreForPods(stage);
const [{ store }, to] = [s3, await s3Destination(stage, s3)];

describe('a failed restore in place says so, and its command brings every write back', {
  concurrency: 3,
  timeout: 3_600_000,
}, () => {
  for (const [name, lifecycle] of chosenLifecycles().filter(([, { isEachAlone }]) => !isEachAlone))
    test(name, { timeout: 1_800_000 }, async (t) => {
      const cluster = runningCluster(seen, name, inGate(lifecycle));
      t.after(cluster.remove);
      const request = (kind: string, spec: object) =>
        stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name }, spec });
      async function restoreHas(reason: string) {
        const wanted = `--for=jsonpath={.status.conditions[?(@.type=="Complete")].reason}=${reason}`;
        await cluster.until(`the Restore is ${reason}`, () =>
          stage.kubectl('wait', wanted, `restores.quorate.io/${name}`, '--timeout=60s').catch(() => ''),
        );
        return stage.get('restores.quorate.io', name);
      }
      await phases['it is created'](cluster);
      const { kind = '' } = cluster.resource() ?? {};
      await request('Backup', { cluster: { kind, name }, to });
      await untilComplete(cluster, 'Backup', name);
      await cluster.servesAll();

      await cluster.patch({ paused: true });
      await request('Restore', { backup: name, cluster: { name, replace: true } });
      await restoreHas('Replacing');
      for (const object of await store.list(`${kind.toLowerCase()}/${stage.namespace}/${name}`, t.signal))
        await store.delete(object.name, t.signal);
      await cluster.patch({ paused: false });
      const failed = await restoreHas('RestoreFailed');
      assert.equal(statusOf(failed)['state'], 'Failed');

      const command = conditionOf(failed, 'Complete')?.message.split('kubectl ').at(-1) ?? '';
      await stage.kubectl(...command.split(' '));
      await restoreHas('Undone');
      await cluster.settles(lifecycle.members);
      await cluster.servesAll();
    });
});
