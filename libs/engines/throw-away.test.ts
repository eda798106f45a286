import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { resourceTypes } from '../kube/object.ts';
import { isReady } from '../members/testing/faults.ts';
import { reconciled } from './testing/reconciled.ts';
import type { Simulated } from './testing/simulated.ts';

/** `spec.persistence: false` in the databases that replace a member without its data, in the simulator. */

type Cluster = Awaited<ReturnType<typeof reconciled>>;

const databases: Simulated[] = ['postgres', 'mysql', 'mongodb', 'cassandra', 'zookeeper', 'kafka', 'nats'];

const logins: Partial<Record<Simulated, object>> = {
  zookeeper: { password: {} },
  nats: { password: {} },
  kafka: { users: [] },
};

const throwAway = (name: Simulated, spec: object = {}): Promise<Cluster> =>
  reconciled(name, { persistence: false, members: 3, tls: {}, ...logins[name], ...spec });

const namesOf = (cluster: Cluster): string[] => cluster.pods().map(({ metadata }) => metadata.name);

const stepsOf = ({ decisions }: Cluster, name: string): number =>
  decisions.flatMap(({ steps }) => steps).filter(({ step, outcome }) => step === name && outcome === 'done')
    .length;

const lossOf = ({ status }: Cluster): string | undefined =>
  status.conditions?.find(({ type }) => type === 'DataLost')?.message;

function assertIntact(cluster: Cluster, members = 3): void {
  const { violations = [] } = cluster.simulator as { violations?: string[] | (() => string[]) };
  assert.deepEqual(typeof violations === 'function' ? violations() : violations, []);
  assert.equal(lossOf(cluster), undefined);
  assert.equal(cluster.pods().filter(isReady).length, members);
  assert.equal(stepsOf(cluster, 'createClaim'), 0);
}

/** Until no pod of now is left. Meanwhile at most one member is away. */
async function replaceAll(cluster: Cluster): Promise<void> {
  const before = cluster.uids();
  await cluster.until(({ plan, steps }) => {
    assert.ok(cluster.pods().filter(isReady).length >= before.length - 1, plan?.message);
    assert.equal(plan?.blocked, undefined);
    return (
      plan?.reason === 'Healthy' && steps.length === 0 && cluster.uids().every((uid) => !before.includes(uid))
    );
  });
}

const restart = (cluster: Cluster): Promise<unknown> =>
  cluster.annotate('restart-at', new Date(cluster.node.nowMs() + 1000).toISOString());

for (const name of databases)
  describe(name, () => {
    for (const members of [1, 3])
      test(`with ${members} members it gets ready on emptyDirs, and starts again empty after losing all pods`, async () => {
        const cluster = await throwAway(name, { members });
        assertIntact(cluster, members);
        assert.equal(cluster.having('{"name":"data","emptyDir":{}}').length, members);
        assert.deepEqual(
          [cluster.condition('Available'), stepsOf(cluster, 'deletePod')],
          ['True Serving', 0],
        );
        const before = namesOf(cluster);
        await cluster.lose();
        await cluster.until(() => lossOf(cluster));
        await cluster.rest();
        assert.deepEqual(
          [cluster.condition('Available'), cluster.condition('DataLost')],
          ['True Serving', 'True StartingEmpty'],
        );
        assert.equal(namesOf(cluster).filter((each) => !before.includes(each)).length, members);
        assert.equal(cluster.decisions.find(({ plan }) => plan?.blocked)?.plan?.message, undefined);
        assert.deepEqual(cluster.node.kube.kept(resourceTypes.claim), []);
      });

    test('each lost pod is replaced with the data of the others', async () => {
      const cluster = await throwAway(name);
      for (const member of namesOf(cluster)) {
        await cluster.lose(member);
        await cluster.rest();
        assertIntact(cluster);
      }
    });

    test('after the loss of two members it serves again without a person', async () => {
      const cluster = await throwAway(name);
      await cluster.lose(...namesOf(cluster).slice(0, 2));
      await cluster.rest();
      assert.equal(cluster.pods().filter(isReady).length, 3);
      // These two go on with the data of one member.
      assert.equal(lossOf(cluster) === undefined, ['mysql', 'cassandra'].includes(name));
    });

    test('a restart and an edit each replace every member once, one at a time', async () => {
      const cluster = await throwAway(name);
      await restart(cluster);
      await replaceAll(cluster);
      await cluster.edit({ pod: { env: [{ name: 'TEAM', value: 'shop' }] } });
      await replaceAll(cluster);
      assertIntact(cluster);
      assert.deepEqual([stepsOf(cluster, 'deletePod'), cluster.having('TEAM').length], [6, 3]);
    });

    test('the only member is not restarted', async () => {
      const cluster = await throwAway(name, { members: 1 });
      await restart(cluster);
      const { plan } = await cluster.until((decision) => decision.plan?.blocked);
      assert.match(plan?.blocked?.evidence ?? '', /ends with its pod, and it is the only member/);
      assertIntact(cluster, 1);
    });
  });
