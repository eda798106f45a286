import assert from 'node:assert/strict';
import { after, describe } from 'node:test';
import { realBenchOf } from '../bench/bench.ts';
import { fromLaptop } from '../command-line.ts';
import { inGate } from '../lifecycles/all.ts';
import { phases, sequentialPhases } from '../lifecycles/lifecycle.ts';
import { postgresLifecycle } from '../lifecycles/postgres.ts';
import { runningCluster } from '../lifecycles/running-cluster.ts';
import { isSpread, leaderNode, machine, startApplication } from '../nodes/machines.ts';
import { openStage, statusOf } from '../stage.ts';

/** The node that has Quorate, or its NATS, and the primary of PostgreSQL, which has no failover without Quorate. */

const seen = await openStage();
const { stage } = seen;
const here = ['--namespace', realBenchOf(stage).operatorNamespace];
const nodeWith = (components: string) =>
  stage.kubectl(
    'get',
    'pods',
    ...here,
    '-l',
    `app.kubernetes.io/component in (${components})`,
    '-o',
    'jsonpath={.items[0].spec.nodeName}',
  );
const isStandbyActive = async () =>
  (
    await stage.kubectl('get', 'lease', 'quorate-leader', ...here, '-o', 'jsonpath={.spec.holderIdentity}')
  ).includes('standby');

describe("Quorate's own node", { concurrency: 1 }, async () => {
  const [own, other] = [await nodeWith('operator,nats'), await nodeWith('standby')];
  const lifecycle = inGate(postgresLifecycle);
  const preference = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [own] }] };
  const affinity = {
    nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] },
  };
  const cluster = runningCluster(seen, 'postgres', {
    ...lifecycle,
    spec: { ...lifecycle.spec, pod: { affinity, antiAffinity: true } },
  });
  const quorate = (...args: string[]) => fromLaptop(stage, ...args, '--namespace', stage.namespace);
  const phase = sequentialPhases();
  after(cluster.remove);

  phase('cordons move the primary there', async () => {
    assert.notEqual(own, other, 'the standby is on another node');
    await phases['it is created'](cluster);
    await isSpread(cluster);
    const others = `--selector=kubernetes.io/hostname!=${own}`;
    await stage.kubectl('cordon', others);
    await cluster
      .until('the primary is there', () => leaderNode(cluster) === own)
      .finally(() => stage.kubectl('uncordon', others));
    await isSpread(cluster);
    assert.match(await quorate('plan', '--lose', own), /postgres\s+Failover/);
  });

  phase('it loses power: the standby fails over, and hands its history back', async () => {
    const application = startApplication(cluster);
    await application.writes();
    await machine('off', own);
    try {
      await cluster.until('the standby has the Lease', isStandbyActive);
      await application.writes();
      console.log(
        `pause postgres, power loss of the primary's node, Quorate's too: ${application.takePause()} s`,
      );
      await cluster.until('the status is true', () => statusOf(cluster.resource()).readyMembers === 2);
    } finally {
      await Promise.all([application.stop(), machine('on', own)]);
    }
    await cluster.until('the main pods have the Lease', async () => !(await isStandbyActive()));
    await isSpread(cluster);
    await application.verify();
    await cluster.finish();
    const failovers = seen.watched
      .decisions('postgres')
      .filter(({ steps, worker }) => worker.includes('standby') && steps.some(({ step }) => step === 'lead'));
    assert.ok(failovers.length > 0, "the main NATS has the standby's records");
    assert.match(await quorate('events', 'postgres/postgres'), /failover from .*: promoting/);
  });
});
