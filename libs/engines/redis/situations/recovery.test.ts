import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../../kube/object.ts';
import type { Connect } from '../client/client.ts';
import { scenarioOf } from '../testing/scenario.ts';

test('if most primaries are lost, the status shows how to promote the most current replica of each', async () => {
  /** One of three replicas has a higher offset. */
  const speaking =
    (connect: Connect): Connect =>
    (ip, options) => {
      const node = connect(ip, options);
      return {
        ...node,
        look: async () => ({ ...(await node.look()), offset: Number(ip.split('.').at(-1)) }),
      };
    };
  const scenario = await scenarioOf({ shards: 3, replicas: 2 }, { speaking });
  const facts = await scenario.facts();
  const running = scenario.node.running().map((process, index) => ({ process, fact: facts[index] }));
  const lost = running.filter(({ fact }) => fact?.of === null).slice(0, 2);
  for (const { process } of lost) process.frozenTicks = Number.POSITIVE_INFINITY;
  const { blocked } = await scenario.live(40);
  const candidates = lost.map(({ fact: primary }) => {
    const replicas = running.filter(({ fact }) => fact?.of === primary?.id);
    const offsetOf = ({ process }: (typeof running)[number]) => Number(process.ip.split('.').at(-1));
    return replicas.sort((a, b) => offsetOf(b) - offsetOf(a))[0]?.process.name;
  });
  assert.equal(candidates.length, 2);
  for (const candidate of candidates)
    assert.ok(
      blocked?.action.includes(`kubectl -n default exec ${candidate} -- redis-cli cluster failover takeover`),
    );
});

test('if no node responds, the status shows why', async () => {
  let refusal: string | undefined;
  const speaking =
    (connect: Connect): Connect =>
    (ip, options) => {
      const node = connect(ip, options);
      return {
        ...node,
        async look() {
          if (refusal) throw new Error(refusal);
          return node.look();
        },
      };
    };
  const scenario = await scenarioOf({ shards: 3, replicas: 0 }, { speaking });
  refusal = 'WRONGPASS invalid username-password pair';
  const { message } = await scenario.live(2);
  assert.match(message, /waiting for a response from example-1, .*WRONGPASS/);
});

test('if a primary is lost while its only replica restarts, the status says why nothing fails over', async () => {
  const { node, facts, podNamed, live } = await scenarioOf({ shards: 3, replicas: 1 });
  const [all, running] = [await facts(), node.running()];
  const index = all.findIndex(({ of }) => of !== null);
  const { name } = running[index] ?? assert.fail();
  const primary = running[all.findIndex(({ id }) => id === all[index]?.of)] ?? assert.fail();
  node.kube.remove(resourceTypes.pod, podNamed(name) ?? assert.fail());
  primary.frozenTicks = Number.POSITIVE_INFINITY;
  assert.match((await live(40)).message, RegExp(`no failover, because ${name} may have missed writes`));
});
