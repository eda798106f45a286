import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import * as fc from 'fast-check';
import { resourceTypeOf } from '../kube/definition.ts';
import { resourceTypes } from '../kube/object.ts';
import { formatOrigin, type Origin } from '../members/backup/origin.ts';
import type { Pod } from '../members/simulator/pod.ts';
import { collectGarbage, disturbances, drain, isReady } from '../members/testing/faults.ts';
import { flawedPods } from '../members/testing/flaws.ts';
import { finishLoaders } from '../members/testing/planned.ts';
import { origin as onPvc } from '../members/testing/restored.ts';
import { blockedBy } from '../reconciler/decision.ts';
import { forecast } from '../reconciler/forecast.ts';
import { observeForForecast } from '../reconciler/observe-for-forecast.ts';
import { applied, reconciled } from './testing/reconciled.ts';
import { plans, scenesOf } from './testing/scene.ts';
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

/** What `quorate plan` shows for the resource as it is. */
async function forecastOf({ engine, key, node, resource }: Cluster) {
  const context = { key, kube: node.kube, resource: resource(), signal: new AbortController().signal };
  const observed = await observeForForecast(engine, context, true);
  const spec = engine.resource.spec.parse(resource()['spec']);
  return forecast(engine, { ...observed, spec, resource: resource(), nowMs: node.nowMs() });
}

async function refusalOf(cluster: Cluster): Promise<string> {
  return blockedBy(await cluster.until(blockedBy))?.evidence ?? '';
}

const origin = { ...onPvc, to: { s3: { bucket: 'backups' } } } as Origin;

const team = { pod: { env: [{ name: 'TEAM', value: 'shop' }] } };

const faults = ['podDeleted', 'podEvicted', 'podDrained', 'processKilled', 'processFrozen', 'labelsTakenOff'];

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
      await cluster.edit(team);
      await replaceAll(cluster);
      assertIntact(cluster);
      assert.deepEqual([stepsOf(cluster, 'deletePod'), cluster.having('TEAM').length], [6, 3]);
      // The gate judges the first step that disrupts a member, which may precede the deletion.
      const effects = cluster.decisions
        .map(({ plan }) => plan?.steps ?? [])
        .filter((steps) => steps.some(({ step }) => step === 'deletePod'))
        .map((steps) => steps.map(({ args }) => Object(args).gate?.effect).find(Boolean));
      assert.deepEqual([...new Set(effects)], ['dropsData']);
    });

    test('the plan of an edit says that members are replaced, or that the only one is not', async () => {
      const [three, one] = [await throwAway(name), await throwAway(name, { members: 1 })];
      await Promise.all([three.edit(team), one.edit(team)]);
      const { end, steps = [] } = (await forecastOf(three)) ?? {};
      const replaced = steps.filter(({ why }) => why.endsWith('it has no PVC, so a new member replaces it'));
      assert.deepEqual([end, replaced.length], ['rests', 3]);
      assert.match(JSON.stringify(await forecastOf(one)), /it is the only member/);
    });

    for (const flaw of ['crashing', 'unschedulable'] as const)
      test(`an edit with which pods are ${flaw} costs one member, and is rolled back`, async () => {
        const cluster = await throwAway(name);
        const before = cluster.uids();
        await cluster.edit({ pod: flawedPods[flaw] });
        await cluster.until(({ plan }) => {
          const isWhole = cluster.pods().filter(isReady).length === 3;
          if (!isWhole) cluster.node.skip(5000);
          return plan?.reason === 'PodSpecRefused' && plan.blocked && isWhole;
        });
        assertIntact(cluster);
        assert.equal(cluster.uids().filter((uid) => before.includes(uid)).length, 2);
      });

    test('a new certificate reaches every member', async () => {
      const cluster = await throwAway(name);
      cluster.node.skip(65 * 24 * 3_600_000);
      await cluster.until(({ steps }) => steps.some(({ step }) => step === 'issueCertificate'));
      cluster.node.skip(600_000);
      await cluster.rest();
      cluster.node.skip(30 * 24 * 3_600_000);
      await cluster.rest();
      assertIntact(cluster);
      assert.deepEqual(
        [cluster.condition('Available'), cluster.condition('Degraded')],
        ['True Serving', 'False NoHindrance'],
      );
    });

    test('one node after the other is drained as fast as the PDB allows', async () => {
      const cluster = await throwAway(name);
      for (const node of (cluster.pods() as Pod[]).map(({ spec }) => spec.nodeName ?? '')) {
        await cluster.until(() => drain(cluster.node, node));
        cluster.node.machines.restoreAll();
      }
      await cluster.rest();
      assertIntact(cluster);
    });

    test('it scales out and in', async () => {
      const cluster = await throwAway(name);
      for (const members of [5, 3]) {
        await cluster.edit({ members });
        await cluster.rest();
        assertIntact(cluster, members);
      }
    });

    test('it starts from a backup, and does not restore it again after losing its data', async () => {
      const cluster = applied(name, { persistence: false, members: 3 });
      await cluster.annotate('restored-from', formatOrigin(origin));
      await cluster.until(({ plan, steps }) => {
        finishLoaders(cluster.node);
        return plan?.reason === 'Healthy' && steps.length === 0;
      });
      assertIntact(cluster);
      assert.equal(
        cluster.having(origin.folder).length > 0 ||
          cluster.decisions.some(({ plan }) => plan?.reason === 'Loading'),
        true,
      );
      await cluster.lose();
      await cluster.until(() => lossOf(cluster));
      await cluster.rest();
      assert.deepEqual([cluster.annotation('restored-from'), cluster.having(origin.folder)], [undefined, []]);
    });

    test('its deletion leaves nothing', async () => {
      const { node, engine, resource, pass } = await throwAway(name);
      const deleted = resource();
      node.kube.remove(resourceTypeOf(engine.resource), deleted);
      collectGarbage(node.kube, deleted);
      await pass();
      const { pod, claim, service, budget, secret } = resourceTypes;
      assert.deepEqual([pod, claim, service, budget, secret].flatMap(node.kube.kept), []);
    });

    test('a change of persistence is refused, and the cluster goes on', async () => {
      for (const persistence of [false, true]) {
        const cluster = await throwAway(name, { persistence });
        const before = cluster.uids();
        await cluster.edit({ persistence: !persistence });
        assert.match(await refusalOf(cluster), /persistence is fixed when a cluster is created/);
        await cluster.edit({ persistence });
        await cluster.rest();
        assert.deepEqual(cluster.uids(), before);
      }
    });

    test('after random faults and restarts it serves again without a person', () =>
      fc.assert(
        fc.asyncProperty(
          fc.array(fc.tuple(fc.constantFrom(...faults, 'restart'), fc.nat(5), fc.nat(8)), { maxLength: 6 }),
          async (history) => {
            const cluster = await throwAway(name);
            for (const [what, pick, passes] of history) {
              if (what === 'restart') await restart(cluster);
              disturbances[what]?.(cluster.node, { what, pick, ticks: passes });
              for (let count = 0; count < passes; count++) await cluster.pass();
            }
            await cluster.rest();
            assert.equal(cluster.condition('Available'), 'True Serving');
          },
        ),
        {
          seed: Number(process.env['SEED'] ?? 1),
          numRuns: Number(process.env['RUNS'] ?? 3),
          endOnFailure: true,
        },
      ));

    test('the only member is not restarted', async () => {
      const cluster = await throwAway(name, { members: 1 });
      await restart(cluster);
      const { plan } = await cluster.until((decision) => decision.plan?.blocked);
      assert.match(plan?.blocked?.evidence ?? '', /ends with its pod, and it is the only member/);
      assertIntact(cluster, 1);
    });
  });

const backup = { to: { claim: { name: 'backups' } } };

const needingPvcs: [Simulated, object, string][] = [
  ['postgres', { storage: { class: 'fast' } }, 'the StorageClass in spec.storage'],
  ['postgres', { storage: { log: { size: '1Gi' } } }, 'spec.storage.log'],
  ['postgres', { backup: { ...backup, type: 'snapshot' } }, 'the type snapshot in spec.backup'],
  ['postgres', { source: { host: 'old', secret: 'login' } }, 'spec.source'],
  [
    'mysql',
    { volumeClaimTemplate: { spec: { storageClassName: 'fast' } } },
    'the StorageClass in spec.volumeClaimTemplate',
  ],
  ['kafka', { controllers: { members: 3, storage: { class: 'fast' } } }, 'the StorageClass in spec.storage'],
  ['mongodb', { storage: { max: '20Gi' } }, 'spec.storage.max'],
  ['cassandra', { durability: 'strict' }, 'spec.durability: strict'],
  ['zookeeper', { storage: { keepAfterDelete: '1d' } }, 'spec.storage.keepAfterDelete'],
  ['nats', { stopped: true }, 'spec.stopped'],
];

for (const [name, spec, field] of needingPvcs)
  test(`${name}: ${field} is refused`, async () => {
    const cluster = applied(name, { persistence: false, ...spec });
    assert.equal(await refusalOf(cluster), `${field} needs PVCs, but spec.persistence is false`);
    assert.deepEqual(cluster.pods(), []);
  });

test('the PVCs of a deleted cluster of the same name are neither adopted nor deleted', async () => {
  const cluster = await reconciled('postgres');
  const { kube } = cluster.node;
  const [type, deleted] = [resourceTypeOf(cluster.engine.resource), cluster.resource()];
  kube.remove(type, deleted);
  collectGarbage(kube, deleted);
  await cluster.pass();
  kube.put(type, {
    ...deleted,
    metadata: { namespace: 'default', name: 'example', uid: 'again' },
    spec: { persistence: false },
  });
  assert.match(await refusalOf(cluster), /has left the PVCs example-1, example-2, example-3/);
  assert.deepEqual([cluster.pods().length, kube.kept(resourceTypes.claim).length], [0, 3]);
});

test("Kafka's dedicated controllers have no PVCs either", async () => {
  const cluster = await throwAway('kafka', { controllers: { members: 3 } });
  await restart(cluster);
  await replaceAll(cluster);
  assertIntact(cluster, 6);
});

test('a major upgrade of PostgreSQL is refused', async () => {
  const cluster = await throwAway('postgres', { version: '16.10' });
  await cluster.edit({ version: '17.12' });
  assert.match(await refusalOf(cluster), /the members have no PVCs/);
  assertIntact(cluster);
});

test('members that cannot spare a copy are neither restarted nor evicted', async () => {
  const cluster = await throwAway('zookeeper', { members: 2 });
  await restart(cluster);
  assert.match(
    await refusalOf(cluster),
    /ends with its pod, and the other members do not form a healthy majority/,
  );
  for (const node of cluster.node.machines.names()) drain(cluster.node, node);
  assertIntact(cluster, 2);
});

test('the log archive of a cluster that has started again empty is a new one', async () => {
  const cluster = await throwAway('postgres', {
    backup: { ...backup, schedule: '0 3 1 1 *', continuous: true },
  });
  const lifeOf = (): string | undefined => /life\W+(\w+)/.exec(JSON.stringify(cluster.pods()))?.[1];
  assert.equal(lifeOf(), 'first');
  await cluster.lose('example-1', 'example-2', 'example-3');
  await cluster.until(() => lossOf(cluster));
  await cluster.rest();
  assert.match(lifeOf() ?? '', /^first\w+$/);
});

test('NATS keeps the member that has the only replica of a stream, and replaces the others', async () => {
  const cluster = await throwAway('nats');
  for (const { disk } of cluster.node.running()) disk['soleStreams'] = { orders: 'example-2' };
  await restart(cluster);
  assert.match(await refusalOf(cluster), /example-2 ends with its pod, and 1 streams have no replica/);
  assert.deepEqual(namesOf(cluster).sort(), ['example-2', 'example-4', 'example-5']);
});

test('NATS 2.10 is not restored, because it would have to restart', async () => {
  const cluster = applied('nats', { persistence: false, version: '2.10.27' });
  await cluster.annotate('restored-from', formatOrigin(origin));
  assert.match(await refusalOf(cluster), /must restart after a restore/);
  assert.deepEqual(cluster.pods(), []);
});

test('a backup of the type snapshot is not restored', async () => {
  const cluster = applied('postgres', { persistence: false });
  const snapshots = [{ volume: 'data' as const, name: 'of-before', sizeBytes: 0 }];
  await cluster.annotate('restored-from', formatOrigin({ ...origin, snapshots }));
  assert.match(await refusalOf(cluster), /snapshot is restored into PVCs/);
});

test('Cassandra neither restarts nor evicts a member while a replacement has not finished its repair', async () => {
  const scene = await scenesOf('cassandra', { persistence: false })((each) =>
    each.after(60_000).set(each.resource, { commands: { restartAtMs: each.nowMs - 1000 } }),
  )();
  assert.ok(plans('deletePod')(scene));
  scene.set(scene.notes.places?.['example-1'], { unrepaired: true }).says(1, { caughtUpAtMs: scene.nowMs });
  scene.pod(1, { createdAtMs: scene.nowMs });
  const { reason, blocked, steps } = scene.plan();
  assert.deepEqual([reason, blocked], ['Repairing', undefined]);
  assert.deepEqual(
    steps.map(({ why }) => why),
    ['PDB example: 3 pods must stay ready during a drain'],
  );
});
