import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../kube/definition.ts';
import { resourceTypes } from '../kube/object.ts';
import { formatOrigin, originAnnotation } from '../members/backup/origin.ts';
import { restores } from '../members/backup/pod.ts';
import { origin } from '../members/testing/restored.ts';
import { backupDriverOf } from './backups.ts';
import { engineOf } from './index.ts';
import { engineNames } from './names.ts';
import { mountingBackups } from './testing/mounting-backups.ts';
import { simulated } from './testing/simulated.ts';

test('a backup pod loads the backup driver of every engine', async () => {
  for (const name of engineNames)
    assert.equal(await backupDriverOf(name), engineOf(name)?.copying ?? assert.fail(name));
});

for (const [name, variants] of mountingBackups)
  for (const spec of variants)
    test(`${name} with ${JSON.stringify(spec)}: restored members release the backup's PVC, and keep their own`, async () => {
      const cluster = simulated(name, spec);
      const { kube } = cluster.node;
      const pvcs = () => kube.kept(resourceTypes.claim).map(({ metadata }) => metadata.uid);
      for (const { metadata } of kube.kept(resourceTypeOf(cluster.engine.resource)))
        metadata.annotations = { [originAnnotation]: formatOrigin({ ...origin, releasesClaim: true }) };
      await cluster.until('a member fetches the backup', () => cluster.pods().some(restores));
      const restored = pvcs();

      await cluster.settle();

      assert.equal(cluster.pods().filter(restores).length, 0);
      assert.deepEqual(
        restored.filter((uid) => !pvcs().includes(uid)),
        [],
      );
    });
