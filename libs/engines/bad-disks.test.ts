import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import type { Facts } from '../members/facts/facts.ts';
import { breakDisk, mendDisksAndNetwork } from '../members/testing/disk-faults.ts';
import { decide } from '../reconciler/decide.ts';
import { reconciled } from './testing/reconciled.ts';
import { allSimulated } from './testing/simulated.ts';

/** Disks that hang or fail, and partial partitions. */

type Cluster = Awaited<ReturnType<typeof reconciled>>;

const names = (cluster: Cluster) => cluster.pods().map(({ metadata }) => metadata.name);
const fenced = ({ decisions }: Cluster) =>
  decisions.flatMap(({ steps }) =>
    steps.filter(({ step }) => step === 'fencePod').map(({ subject }) => subject),
  );
const oneShard = 'redis with one shard';

async function live(cluster: Cluster, seconds: number) {
  for (let count = 0; count < 2 * seconds; count++) await cluster.pass();
}

/** The simulated seconds until another member is the primary. */
async function failover(cluster: Cluster) {
  const [before, startMs] = [cluster.primary(), cluster.node.nowMs()];
  await cluster.until(
    () => (cluster.primary() ?? before) !== before && /^True/.test(cluster.condition('Available')),
  );
  return (cluster.node.nowMs() - startMs) / 1000;
}

async function heal(cluster: Cluster) {
  mendDisksAndNetwork(cluster.node);
  await cluster.rest();
  assert.equal(cluster.condition('Degraded'), 'False NoHindrance');
}

test('a Kafka broker whose disk has failed holds up writes, also while its pod terminates', async () => {
  const cluster = await reconciled('kafka', { controllers: { members: 1 } });
  breakDisk(cluster.node, names(cluster).sort().at(-1), 'failed');
  await cluster.until(() => cluster.node.ending().length > 0);
  // Kafka has not noticed yet.
  cluster.node.tick = () => undefined;
  await cluster.pass();
  assert.match(cluster.condition('Available'), /^False/);
});

describe('a primary that cannot commit', () => {
  for (const engine of ['postgres', 'mysql', oneShard] as const)
    for (const [kind, reason] of [
      ['hung', 'DiskStalled'],
      ['failed', 'DiskFailed'],
    ] as const)
      test(`${engine} fails over from a ${kind} disk, and takes the member back`, async () => {
        const cluster = await reconciled(engine);
        const [old, all] = [cluster.primary(), names(cluster)];
        breakDisk(cluster.node, old, kind);
        await cluster.until(() => cluster.condition('Available') === `False ${reason}`);
        await failover(cluster);
        await live(cluster, 10);
        assert.deepEqual(
          [cluster.condition('Degraded'), fenced(cluster), cluster.status.failovers?.count],
          [`True ${reason}`, [old], 1],
        );
        await heal(cluster);
        assert.deepEqual(names(cluster).sort(), all);
      });

  for (const engine of ['postgres', oneShard] as const)
    test(`${engine} fails over although the old process goes on answering`, async () => {
      const cluster = await reconciled(engine);
      breakDisk(cluster.node, cluster.primary(), 'unkillable');
      await failover(cluster);
      assert.equal(cluster.node.running().length, 3);
      await heal(cluster);
    });

  test('each failover for a stall doubles the wait for the next', async () => {
    const cluster = await reconciled('postgres', { failoverAfter: '20s' });
    for (const seconds of [20, 40]) {
      breakDisk(cluster.node, cluster.primary(), 'hung');
      assert.equal(10 * Math.floor((await failover(cluster)) / 10), seconds);
      await heal(cluster);
    }
  });
});

test('the status does not blame the volume alone for a Kafka broker whose log stands still', async () => {
  const cluster = await reconciled('kafka');
  breakDisk(cluster.node, names(cluster)[0], 'starved');
  await cluster.until(() => cluster.condition('Degraded') === 'True DiskStalled');
  assert.match(JSON.stringify(cluster.status), /for lack of CPU.*request more CPU/);
  await heal(cluster);
});

describe('no failover', () => {
  test('for stalls of 10 s, or a slow disk that moves', async () => {
    const cluster = await reconciled('postgres');
    for (const [kind, seconds] of [
      ['hung', 10],
      ['hung', 10],
      ['slow', 40],
    ] as const) {
      breakDisk(cluster.node, cluster.primary(), kind);
      await live(cluster, seconds);
      assert.equal(cluster.condition('Available'), 'True Serving');
    }
    await heal(cluster);
    assert.deepEqual([fenced(cluster), cluster.annotation('disks')], [[], undefined]);
  });

  for (const engine of ['postgres', 'mysql'] as const)
    test(`if all disks of ${engine} hang, and the primary's thaws last`, async () => {
      const cluster = await reconciled(engine, { replaceAfter: '20s' });
      const uids = cluster.uids();
      for (const name of names(cluster)) breakDisk(cluster.node, name, 'hung');
      await live(cluster, 30);
      assert.equal(cluster.condition('Available'), 'False DiskStalled');
      mendDisksAndNetwork(cluster.node);
      breakDisk(cluster.node, cluster.primary(), 'hung', 30_000);
      await live(cluster, 8);
      await heal(cluster);
      assert.deepEqual(cluster.uids(), uids);
    });

  for (const edit of [{ failoverAfter: 'never' }, { paused: true }])
    test(`with ${JSON.stringify(edit)}, but the status is true`, async () => {
      const cluster = await reconciled('postgres');
      await cluster.edit(edit);
      breakDisk(cluster.node, cluster.primary(), 'hung');
      await live(cluster, 30);
      assert.deepEqual([fenced(cluster), cluster.condition('Available')], [[], 'False DiskStalled']);
    });

  test('and no rolling update while a disk is stalled', async () => {
    const cluster = await reconciled('mysql', { failoverAfter: 'never' });
    const uids = cluster.uids();
    breakDisk(cluster.node, cluster.primary(), 'hung');
    await cluster.rest('DiskStalled');
    await cluster.annotate('restart-at', new Date(cluster.node.nowMs()).toISOString());
    await live(cluster, 10);
    assert.deepEqual(cluster.uids(), uids);
  });
});

describe('a member whose volume takes no writes is replaced after replaceAfter', () => {
  const cases = [
    ...allSimulated
      .filter((each) => each !== 'app')
      .flatMap((engine) => [[engine, 'failed'] as const, [engine, 'unmountable'] as const]),
    ...(['postgres', 'mysql', 'mongodb', 'zookeeper', 'cassandra'] as const).map(
      (engine) => [engine, 'hung'] as const,
    ),
  ];
  for (const [engine, kind] of cases)
    test(`${engine}, ${kind}`, async () => {
      const cluster = await reconciled(engine);
      const [sick = '', ...others] = names(cluster);
      breakDisk(cluster.node, sick, kind);
      if (kind !== 'hung') cluster.node.kill(sick);
      await live(cluster, 20);
      assert.match(cluster.condition('Degraded'), /^True Disk(Failed|Stalled)/);
      assert.ok(names(cluster).includes(sick));
      cluster.node.skip(30 * 60_000);
      await cluster.rest();
      assert.deepEqual([names(cluster).includes(sick), names(cluster).length], [false, others.length + 1]);
    });
});

describe('a member that hangs and cannot say why', () => {
  function hang(cluster: Cluster, name: string | undefined, seconds: number) {
    breakDisk(cluster.node, name, 'silent');
    for (const process of cluster.node.running())
      if (process.name === name) process.frozenTicks = 2 * seconds;
  }

  test('a Redis primary rides out 10 s, and is failed over after failoverAfter', async () => {
    const cluster = await reconciled(oneShard);
    hang(cluster, cluster.primary(), 10);
    await live(cluster, 10);
    await heal(cluster);
    assert.equal(cluster.status.failovers?.count, 0);
    hang(cluster, cluster.primary(), 1000);
    assert.ok((await failover(cluster)) >= 12);
  });

  for (const engine of [oneShard, 'redis', 'etcd', 'nats', 'cassandra'] as const)
    test(`${engine}: it is named, not restarted, and replaced after replaceAfter`, async () => {
      const cluster = await reconciled(engine);
      const [sick = '', ...others] = names(cluster);
      hang(cluster, sick, 1000);
      await live(cluster, 30);
      assert.deepEqual([cluster.condition('Degraded'), fenced(cluster)], ['True MemberHung', []]);
      assert.match(JSON.stringify(cluster.status), /for lack of CPU.*request more CPU.*delete pod/);
      cluster.node.skip(30 * 60_000);
      await cluster.rest();
      assert.deepEqual([names(cluster).includes(sick), names(cluster).length], [false, others.length + 1]);
    });
});

for (const engine of ['postgres', oneShard] as const)
  describe(`${engine} in a partial partition`, () => {
    const wasAlone = (cluster: Cluster) =>
      cluster.decisions.some(({ plan }) =>
        /wait for no replica|accepts unreplicated/.test(plan?.message ?? ''),
      );
    async function cutOff(ofReplicas: object) {
      const cluster = await reconciled(engine);
      cluster.decisions.length = 0;
      for (const process of cluster.node.running())
        Object.assign(process, process.name === cluster.primary() ? { isCutOff: true } : ofReplicas);
      return cluster;
    }

    test('the majority wins, before the primary goes on alone', async () => {
      const cluster = await cutOff({});
      await failover(cluster);
      assert.deepEqual([wasAlone(cluster), cluster.status.failovers?.count], [false, 1]);
      await heal(cluster);
    });

    test("writes wait if Quorate is on the primary's side", async () => {
      const cluster = await cutOff({ hiddenTicks: 200 });
      await live(cluster, 70);
      assert.deepEqual([wasAlone(cluster), cluster.condition('Degraded')], [false, 'True PrimaryCutOff']);
      assert.match(cluster.condition('Available'), /^False/);
      assert.equal(cluster.decisions.at(-1)?.plan?.unanswered?.length, 2);
      await heal(cluster);
    });

    test('a pause of 3 s is none', async () => {
      const cluster = await cutOff({});
      await live(cluster, 3);
      await heal(cluster);
      assert.equal(cluster.status.failovers?.count, 0);
    });
  });

test('a cluster that has been unavailable for a minute is Degraded, although its pods are ready', async () => {
  const cluster = await reconciled('zookeeper');
  for (const process of cluster.node.running()) process.hiddenTicks = 130;
  await live(cluster, 55);
  assert.equal(cluster.condition('Degraded'), 'False NoHindrance');
  await live(cluster, 7);
  assert.match(cluster.condition('Degraded'), /^True/);
  await heal(cluster);
});

test('SurvivesNodeLoss stays False while a replica crashes and the primary times out now and then', async () => {
  const cluster = await reconciled('postgres');
  const [primary, replica] = cluster.node.running();
  breakDisk(cluster.node, replica?.name, 'failed');
  for (let count = 0; count < 30; count++) {
    if (primary && count % 5 === 0) primary.hiddenTicks = 3;
    await cluster.pass();
    assert.equal(cluster.condition('SurvivesNodeLoss'), 'False MembersMissing');
  }
});

test('a setting that was changed by hand is reported while a hung disk keeps it from being put back', async () => {
  const cluster = await reconciled('mongodb');
  const [name = ''] = names(cluster);
  await cluster.edit({ paused: true });
  breakDisk(cluster.node, name, 'hung');
  const { spec, facts, nowMs } = await cluster.until(
    () => cluster.condition('Degraded') === 'True DiskStalled',
  );
  Object.assign((facts as Facts).members[name] ?? assert.fail(), { drift: { settings: ['slowms'] } });
  const { plan } = decide(cluster.engine, { spec, facts, nowMs, deleting: false });
  assert.equal(plan.status?.conditions.find(({ type }) => type === 'SpecApplied')?.reason, 'Drifted');
});
