import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EventEnvelope } from '../../libs/bus/envelope.ts';
import { engineOf } from '../../libs/engines/index.ts';
import { scenarioOf } from '../../libs/engines/postgres/testing/scenario.ts';
import { labels } from '../../libs/kube/object.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { healthOf } from '../../libs/reconciler/health.ts';
import { urgencyAfter, urgencyOfEvent, urgencyOfPoll } from './urgency.ts';

test('an event is urgent if it tells of a lost node or member, and most of all of a lost primary', () => {
  const of = (type: string, kind: string, ready: string, role = 'replica') =>
    urgencyOfEvent({
      type: `io.quorate.kube.${type}`,
      data: {
        kind,
        metadata: { labels: { [labels.role]: role } },
        status: { conditions: [{ type: 'Ready', status: ready }] },
      },
    } as unknown as EventEnvelope);
  assert.deepEqual(
    [
      of('modified', 'Service', 'False'),
      of('added', 'Pod', 'False'),
      of('modified', 'Pod', 'True', 'primary'),
    ],
    ['change', 'change', 'change'],
  );
  assert.deepEqual(
    [of('modified', 'Node', 'False'), of('modified', 'Pod', 'False'), of('deleted', 'Pod', 'True')],
    ['repair', 'repair', 'repair'],
  );
  assert.equal(of('modified', 'Pod', 'False', 'primary'), 'failover');
});

test('a poll is urgent if a member is silent, and not if it only answers differently', () => {
  const of = (name: string, isSilent: boolean, critical?: string[]) =>
    urgencyOfPoll([{ name, isSilent }], { members: {}, critical });
  assert.deepEqual(
    [of('a', false, ['a']), of('b', true, ['a']), of('a', true, ['a']), of('b', true)],
    ['change', 'repair', 'failover', 'failover'],
  );
});

test('a cluster is a failover until it has a new primary, and routine while it only lacks a replica', async () => {
  const { node, observe, pass, pods } = await scenarioOf({ members: 3 });
  async function reconcile() {
    const health = healthOf(engineOf('postgres') ?? assert.fail(), await observe());
    const plan = await pass();
    return urgencyAfter({ plan, health, steps: plan.steps.map(() => ({ outcome: 'done' })) } as Decision);
  }
  assert.equal(await reconcile(), 'routine');
  const primary = pods().find(({ metadata }) => metadata.labels?.[labels.role] === 'primary');
  const process = node.running().find(({ name }) => name === primary?.metadata.name) ?? assert.fail();
  process.frozenTicks = Number.POSITIVE_INFINITY;
  const urgencies = [await reconcile()];
  for (let count = 0; count < 8; count++) {
    node.tick();
    urgencies.push(await reconcile());
  }
  assert.deepEqual([...new Set(urgencies)], ['failover', 'repair', 'routine']);
});

test('a reconcile that has read nothing leaves the urgency as it was', () => {
  assert.equal(urgencyAfter({ steps: [] } as unknown as Decision), undefined);
});
