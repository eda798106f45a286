import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { type KubeObject, resourceTypes } from '../kube/object.ts';
import { flawsIn } from '../members/testing/flaws.ts';
import { type SimulatedCluster, simulated } from './testing/simulated.ts';

/** Every kind of pod meets the same troubles, through the real observation, planner and steps. */

const backup = { to: { s3: { bucket: 'backups' } }, schedule: '0 3 1 1 *' };

const kinds = {
  member: { name: /^example-3$/, container: 'postgres', spec: {} },
  archiver: { name: /-log$/, container: 'backup', spec: { backup: { ...backup, continuous: true } } },
  pooler: { name: /-pooler-/, container: 'pgbouncer', spec: { pooler: { replicas: 1 } } },
  source: { name: /-source$/, container: 'backup', spec: { source: { host: 'old', secret: 'old' } } },
  job: { name: /-find-/, container: 'backup', spec: { backup: { ...backup, recover: true } } },
};

type Kind = keyof typeof kinds;

const troubles: Record<string, (pod: KubeObject, container: string) => void> = {
  'a bad image'(pod, name) {
    pod['status'] = {
      phase: 'Pending',
      containerStatuses: [{ name, state: { waiting: { reason: 'ImagePullBackOff' } } }],
    };
  },
  'no node'(pod) {
    delete Object(pod['spec']).nodeName;
    pod['status'] = {
      phase: 'Pending',
      conditions: [{ type: 'PodScheduled', status: 'False', message: 'no node fits' }],
    };
  },
  'no scheduler'(pod) {
    delete Object(pod['spec']).nodeName;
    pod['status'] = { phase: 'Pending' };
  },
};

const edited = { pod: { priorityClassName: 'edited' } };

async function live(cluster: SimulatedCluster, reconciles: number): Promise<void> {
  for (let count = 0; count < reconciles; count++) await cluster.pass();
}

async function started(kind: Kind) {
  const cluster = simulated('postgres', { members: 3, ...kinds[kind].spec });
  // The simulated search for backups ends after two seconds.
  await live(cluster, kind === 'job' ? 3 : 25);
  const find = () => cluster.pods().findLast(({ metadata }) => kinds[kind].name.test(metadata.name));
  /** Stops the simulated kubelet, so that the pod keeps the status that the test gives it. */
  function hold(): KubeObject {
    const pod = find() ?? assert.fail(`there is no ${kind}`);
    cluster.node.kill(pod.metadata.name);
    cluster.node.tick = () => undefined;
    return pod;
  }
  async function isReplaced({ metadata: { uid } }: KubeObject, afterMs = 0): Promise<boolean> {
    cluster.node.skip(afterMs);
    await live(cluster, 4);
    return !cluster.pods().some(({ metadata }) => metadata.uid === uid && !metadata.deletionTimestamp);
  }
  return { cluster, find, hold, isReplaced };
}

const hasEdit = (pod: KubeObject | undefined): boolean =>
  Object(pod?.['spec']).priorityClassName !== undefined;

for (const kind of Object.keys(kinds) as Kind[])
  describe(kind, () => {
    /** This job carries no digest, so only time tells that it may be outdated. */
    const noticedMs = kind === 'job' ? 120_000 : 0;

    for (const [trouble, cause] of Object.entries(troubles)) {
      test(`with ${trouble}, it is kept until its spec is edited`, async () => {
        const { cluster, hold, isReplaced } = await started(kind);
        const pod = hold();
        cause(pod, kinds[kind].container);
        assert.equal(await isReplaced(pod, 30_000), false);
        cluster.edit(edited);
        assert.equal(await isReplaced(pod, noticedMs), true);
      });

      test(`with ${trouble} after an edit, it is replaced when that is reverted`, async () => {
        const { cluster, find, hold, isReplaced } = await started(kind);
        cluster.edit(edited);
        cluster.node.kube.remove(resourceTypes.pod, find() ?? assert.fail());
        await cluster.until('it has the edit', () => hasEdit(find()));
        const pod = hold();
        cause(pod, kinds[kind].container);
        assert.equal(await isReplaced(pod, 1000), false);
        cluster.edit({ pod: {} });
        assert.equal(await isReplaced(pod, noticedMs), true);
      });
    }

    test('it is replaced after an eviction', async () => {
      const { hold, isReplaced } = await started(kind);
      const pod = Object.assign(hold(), { status: { phase: 'Failed', reason: 'Evicted' } });
      assert.equal(await isReplaced(pod), true);
    });

    test('on a lost node, it is replaced at once only if it holds neither data nor work', async () => {
      const { cluster, hold, isReplaced } = await started(kind);
      const pod = hold();
      cluster.node.machines.add('lost');
      cluster.node.machines.powerOff('lost', cluster.nowMs());
      Object(pod['spec']).nodeName = 'lost';
      Object(pod['status']).conditions = [
        { type: 'Ready', status: 'False' },
        { type: 'ContainersReady', status: 'True' },
      ];
      assert.equal(await isReplaced(pod), kind !== 'member' && kind !== 'job');
    });
  });

for (const kind of ['member', 'archiver', 'pooler'] as const)
  test(`the ${kind} falls back from an edit that fits no node`, async () => {
    const { cluster, find } = await started(kind);
    cluster.node.disturbances.flawOf = flawsIn(cluster.node);
    cluster.edit({ pod: { priorityClassName: 'flaw-unschedulable' } });
    await live(cluster, 10);
    assert.ok(cluster.pods().some(hasEdit));
    cluster.node.skip(6 * 60_000);
    await live(cluster, 15);
    assert.ok(find());
    assert.deepEqual(cluster.pods().filter(hasEdit), []);
  });

test('a job that runs is not begun again for an edit', async () => {
  const { cluster, hold, isReplaced } = await started('job');
  cluster.edit(edited);
  assert.equal(await isReplaced(hold(), 3_600_000), false);
});
