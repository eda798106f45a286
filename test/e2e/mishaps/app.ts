import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Redis } from 'ioredis';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { restoreCopy } from '../lifecycles/backup.ts';
import { uidsOf } from '../lifecycles/running-cluster.ts';
import { isReady } from '../watched.ts';
import { memberStalls } from './any-engine.ts';
import { ipOf, isReal, says, scenario, stage, watched } from './scenario.ts';

/** What users report of StatefulSets. The numbers are issues of kubernetes/kubernetes. */

scenario('app', {}, (cluster, phase) => {
  const { pods, settles, patch, lifecycle, until } = cluster;
  const { image, command } = lifecycle.spec as { image: string; command: string[] };

  /** Only the last member gets the edit, the status names the cause, and reverting the edit is enough. */
  async function isTakenBack(bad: object, cause: RegExp, good: object): Promise<void> {
    const others = uidsOf(pods().slice(0, 2));
    await patch(bad);
    await says(cluster, 'Degraded', cause);
    assert.deepEqual(uidsOf(pods().filter(isReady)), others);
    await patch(good);
    await settles(3);
  }

  phase('a member stalls for 15 s', () => memberStalls(cluster));

  phase("binary data is restored from a backup, each member's to that member", async () => {
    const on = <Result>(member: KubeObject | undefined, run: (client: Redis) => Promise<Result>) => {
      const client = new Redis(lifecycle.port, ipOf(member ?? assert.fail()));
      return run(client).finally(() => client.disconnect());
    };
    const key = 'données 数据\r\n\0';
    const values = [randomBytes(5_000_000), Buffer.alloc(0), Buffer.from([0, 255, 13, 10])];
    for (const [index, value] of values.entries())
      await on(pods()[index], (client) => client.set(key, value));
    const copy = await restoreCopy(cluster);
    await copy.verify();
    for (const [index, value] of values.entries())
      assert.deepEqual(await on(watched.pods(copy.name)[index], (client) => client.getBuffer(key)), value);
    await stage.kubectl('delete', cluster.kind, copy.name, '--wait=false');
  });

  phase('a rollout of an image that does not exist is rolled back (67250)', () =>
    isTakenBack({ image: image.replace(/:[^:]*$/, ':0.0.1') }, /^ImagePull: app-2/, { image }),
  );

  phase('a rollout that crashes is rolled back (60164)', () =>
    isTakenBack({ command: [...command, '--no-such-flag'] }, /^ContainerFailing: app-2/, { command }),
  );

  phase('a broken last member does not hold up a scale-in', async () => {
    await patch({ command: ['false'] });
    await says(cluster, 'Degraded', /^ContainerFailing: app-2/);
    await patch({ members: 2, command });
    await settles(2);
    await patch({ members: 3 });
    await settles(3);
  });

  phase('members that are only ready together all return after an outage', async () => {
    const others = 'for n in 0 1 2; do redis-cli -h "app-$n.app" -p 8080 ping | grep -q PONG || exit 1; done';
    await patch({ ready: { tcpSocket: null, exec: { command: ['sh', '-c', others] } } });
    await cluster.oneByOne('has the probe', (pod) => JSON.stringify(pod['spec']).includes('PONG'));
    await cluster.loses(...pods().map(({ metadata }) => `pod/${metadata.name}`));
    await settles(3);
  });

  if (isReal)
    phase('volumes grow with the spec (68737)', async () => {
      await patch({ storage: { size: '1200Mi' } });
      await until('all have grown', () =>
        cluster.claims().every(({ status }) => JSON.stringify(status).includes('1200Mi')),
      );
      await settles(3);
    });
});
