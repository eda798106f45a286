import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isLeadingRole, rolesIn } from '../debugger/state.ts';
import {
  type Cluster,
  hideThenLosePrimary,
  leaderOf,
  loseLeader,
  recorded,
} from '../debugger/testing/incidents.ts';
import { incidentsOf } from './derive.ts';

/** The simulators write no events, so these show what follows from the reconciles alone. test/explore/recorded-incidents.test.ts has real faults. */

async function incidentsAfter(...given: Parameters<typeof recorded>) {
  const { decisions } = await recorded(...given);
  const derive = (count = decisions.length, from = 0) =>
    incidentsOf(
      decisions[0]?.key ?? '',
      decisions.slice(from, count).map((decision) => ({ decision })),
    );
  return { ...derive(), derive, decisions };
}

for (const engine of ['postgres', 'mysql', 'etcd', 'zookeeper'] as const) {
  test(`${engine}: a new cluster has no incident, and a lost leader is one failover`, async () => {
    let lost = '';
    const { incidents, planned } = await incidentsAfter(engine, async (cluster) => {
      lost = leaderOf(cluster);
      await loseLeader(cluster);
    });
    assert.deepEqual(planned, []);
    assert.deepEqual(
      incidents.map(({ kind, leaderChanges, open }) => [kind, leaderChanges.map(({ from }) => from), open]),
      [['Failover', [lost], []]],
    );
    assert.equal(incidents[0]?.cause.kind, 'Unknown', 'no event tells why the pod is gone');
    assert.equal(incidents[0]?.loss.verdict, 'None');
    assert.match(
      incidents[0]?.leaderChanges[0]?.why ?? '',
      engine === 'postgres' ? /^Quorate chose/ : /elected/,
    );
  });
}

for (const engine of [
  'postgres',
  'mysql',
  'mongodb',
  'etcd',
  'zookeeper',
  'redis',
  'kafka',
  'cassandra',
  'nats',
] as const) {
  test(`${engine}: a rolling update is one piece of planned work, and no incident`, async () => {
    let size = 0;
    const { incidents, planned } = await incidentsAfter(engine, async (cluster) => {
      size = cluster.pods().length;
      const variable = [{ name: 'COLOUR', value: 'red' }];
      await cluster.edit({ pod: engine === 'etcd' ? { etcdEnv: variable } : { env: variable } });
      await cluster.until(() => cluster.having('COLOUR').length === size);
      await cluster.rest();
    });
    assert.deepEqual(incidents, []);
    assert.equal(planned.length, 1);
    assert.match(planned[0]?.summary ?? '', RegExp(`^${size} restarts`));
  });
}

for (const [engine, spec, summary] of [
  ['postgres', {}, '1 switchover'],
  ['mysql', {}, '1 switchover'],
  ['mongodb', {}, '1 switchover'],
  ['etcd', {}, '1 switchover'],
  // Both members are well again before the new primary is stored.
  ['redis with one shard', { replicas: 1 }, '1 switchover'],
  // Its replicas began as empty primaries. Quorate switches back, to spread the primaries.
  ['redis', {}, '2 switchovers'],
] as const) {
  test(`${engine}: a switchover on request is planned work, and no incident`, async () => {
    const switchOver = async (cluster: Cluster) => {
      const rolesNow = () => rolesIn(undefined, cluster.decisions.at(-1) ?? assert.fail());
      const target =
        Object.entries(rolesNow()).find(([, role]) => !isLeadingRole(role))?.[0] ?? assert.fail();
      await cluster.annotate('switchover-to', target);
      await cluster.until(() => isLeadingRole(rolesNow()[target]));
      await cluster.rest();
    };
    const { incidents, planned } = await incidentsAfter(engine, switchOver, spec);
    assert.deepEqual(incidents, []);
    assert.deepEqual(
      planned.map((work) => work.summary),
      [summary],
    );
  });
}

test('the loss of all pods is a lost quorum', async () => {
  const { incidents } = await incidentsAfter('etcd', async (cluster) => {
    await cluster.lose();
    await cluster.rest();
  });
  assert.deepEqual(
    incidents.map(({ kind }) => kind),
    ['QuorumLost'],
  );
});

test('a failover of Redis may have lost writes', async () => {
  const { incidents } = await incidentsAfter('redis with one shard', loseLeader);
  assert.equal(incidents[0]?.loss.verdict, 'Possible');
  assert.match(incidents[0]?.loss.why ?? '', /asynchronous/);
});

test('a stop is planned, however long it lasts', async () => {
  const { incidents, planned } = await incidentsAfter('postgres', async (cluster) => {
    await cluster.edit({ stopped: true });
    await cluster.rest('Stopped');
    await cluster.edit({ stopped: false });
    await cluster.rest();
  });
  assert.deepEqual(incidents, []);
  assert.deepEqual(
    planned.map(({ summary, endedAt }) => [summary, endedAt !== undefined]),
    [['the cluster was stopped', true]],
  );
});

test('a refused edit is open, with its remedy, until it is reverted', async () => {
  const { incidents, derive, decisions } = await incidentsAfter('postgres', async (cluster) => {
    await cluster.edit({ members: -1 });
    await cluster.pass();
    await cluster.edit({ members: 3 });
    await cluster.rest();
  });
  assert.deepEqual(
    incidents.map(({ kind, open }) => [kind, open]),
    [['Blocked', []]],
  );
  const [meanwhile] = derive(decisions.findIndex(({ approval }) => approval?.reason) + 1).incidents;
  assert.equal(meanwhile?.endedAt, undefined);
  assert.match(meanwhile?.open.join('\n') ?? '', /members.*\nWhat you can do: /s);
});

test('records that begin or end in an outage give no upper bound', async () => {
  const { derive, decisions } = await incidentsAfter('postgres', hideThenLosePrimary);
  const during = decisions.findLastIndex(({ health }) => health?.writes === 'Paused');
  const [open] = derive(during + 1).incidents;
  assert.deepEqual([open?.endedAt, open?.pause?.atMostSeconds], [undefined, undefined]);
  assert.match(open?.open.join() ?? '', /Unavailable to clients/);
  const [begun] = derive(decisions.length, during).incidents;
  assert.equal(begun?.pause?.atMostSeconds, undefined);
  assert.match(begun?.cause.summary ?? '', /before the first record/);
});

test('a health poll narrows the start of a pause', async () => {
  const { decisions, incidents } = await incidentsAfter('postgres', async (cluster) => {
    for (let tick = 0; tick < 200; tick++) cluster.node.tick();
    await loseLeader(cluster);
  });
  const first =
    decisions.find(({ nowMs }) => nowMs === Date.parse(incidents[0]?.startedAt ?? '')) ?? assert.fail();
  const polledAtMs = Object.fromEntries(
    [1, 2, 3].map((number) => [`example-${number}`, first.nowMs - 40_000]),
  );
  const records = decisions.map((each) => ({ decision: each === first ? { ...each, polledAtMs } : each }));
  const [polled] = incidentsOf(first.key, records).incidents;
  assert.ok(Date.parse(incidents[0]?.pause?.from ?? '') <= first.nowMs - 100_000);
  assert.equal(Date.parse(polled?.pause?.from ?? ''), first.nowMs - 40_000);
});

test('a backup that has failed is an incident until one is complete', async () => {
  const outcome = (isComplete: boolean): string =>
    JSON.stringify({ name: 'nightly', at: '2026-01-01T00:00:00Z', message: 'access denied', isComplete });
  const { incidents } = await incidentsAfter('postgres', async (cluster) => {
    await cluster.annotate('last-backup', outcome(false));
    for (let count = 0; count < 40; count++) await cluster.pass();
    await cluster.annotate('last-backup', outcome(true));
    await cluster.pass();
  });
  assert.deepEqual(
    incidents.map(({ kind, endedAt }) => [kind, endedAt !== undefined]),
    [['BackupMissed', true]],
  );
  assert.match(incidents[0]?.cause.summary ?? '', /access denied/);
});

test('an App, whose members are not queried, does not make Quorate suspect its own network', async () => {
  const { decisions, incidents } = await incidentsAfter('app', async (cluster) => {
    await cluster.lose('example-1');
    await cluster.rest();
  });
  assert.deepEqual(
    decisions.flatMap(({ plan }) => plan?.unanswered ?? []),
    [],
  );
  assert.ok(incidents.every(({ endedAt }) => endedAt !== undefined));
});
