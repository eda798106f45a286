import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../kube/object.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine, Plan } from '../../reconciler/contract.ts';
import type { Connect } from './client/client.ts';
import type { MemberFact } from './facts.ts';
import { engine as cassandra } from './index.ts';
import { cassandraSpec } from './resource.ts';
import { cassandraSimulator } from './simulator/simulator.ts';
import type { Command } from './steps/index.ts';

/** `instead` overrides the member status. */
async function begin() {
  const simulator = cassandraSimulator(() => node.disks());
  const node = simulatedNode('cassandra', simulator);
  const instead: Partial<MemberFact> = {};
  const connect: Connect = (...at) => {
    const member = simulator.connect(...at);
    return { ...member, look: async () => ({ ...(await member.look()), ...instead }) };
  };
  const scenario = scenarioWith(
    cassandra.connectedTo(connect) as Engine,
    node,
    cassandraSpec.parse({ members: 3 }),
  );
  const told: string[] = [];
  const until = (what: string, isSo: (plan: Plan) => boolean) =>
    scenario.until(what, (plan) => {
      for (const { step, subject, args } of plan.steps) {
        const [word] = step === 'command' ? (args as Command).command.split(' ') : [];
        if (word) told.push(`${word} ${subject?.slice(-1)}`);
      }
      return isSo(plan);
    });
  const settle = () => until('the cluster is healthy', ({ reason }) => reason === 'Healthy');
  await settle();
  return { ...scenario, until, settle, told, instead };
}

const waitsForCleanup = ({ reason, steps }: Plan) => reason === 'CleaningUp' && steps.length === 0;

test('no cleanup runs while every member has all data; after two joins, each older member runs one', async () => {
  const { edit, settle, told } = await begin();
  assert.deepEqual(told, []);
  edit({ members: 5 });
  await settle();
  assert.deepEqual(told, ['cleanup 1', 'cleanup 2', 'cleanup 3', 'cleanup 4']);
});

test('a long cleanup reports progress, survives pod loss, and delays decommissioning but not repairs', async () => {
  const { edit, until, settle, skip, told, instead, node, pods } = await begin();
  Object.assign(instead, { cleanedAfter: 3, cleaning: { table: 'shop.orders', percent: 40 } });
  edit({ members: 4 });
  const { status } = await until('the cleanup is running', waitsForCleanup);
  assert.equal(
    status?.conditions.find(({ type }) => type === 'Scaling')?.message,
    'example-1: running nodetool cleanup, member 1 of 3; 40% of an SSTable of shop.orders',
  );
  edit({ members: 3 });
  node.kube.remove(resourceTypes.pod, pods()[0] ?? assert.fail());
  await until('the command is reissued', () => told.length === 2);
  skip(2 * 24 * 3_600_000);
  await until('the repair finishes and the cleanup resumes', () => told.length === 4);
  delete instead.cleanedAfter;
  await settle();
  assert.equal(
    told.join(', '),
    'cleanup 1, cleanup 1, repair 1, cleanup 1, cleanup 2, cleanup 3, decommission 4',
  );
});

test("a leaver's PVC is kept while a peer lists it without tokens", async () => {
  const { edit, until, settle, instead, node } = await begin();
  edit({ members: 4 });
  await settle();
  const leaver = () => [...node.disks().values()][3]?.['data'] as { id: string; state: string } | undefined;
  instead.tokenless = [leaver()?.id ?? assert.fail()];
  edit({ members: 3 });
  let reconciles = 0;
  await until('it has long left the ring', ({ steps }) => {
    assert.deepEqual(
      steps.filter(({ step }) => step.startsWith('delete')),
      [],
    );
    return leaver()?.state === 'left' && ++reconciles > 10;
  });
  delete instead.tokenless;
  await settle();
  await until('its PVC is deleted', () => leaver() === undefined);
});
