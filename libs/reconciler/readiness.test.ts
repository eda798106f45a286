import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LuaFactory } from 'wasmoon';
import type { Condition } from './contract.ts';
import { readinessOf } from './readiness.ts';

/** `Available=True Scaling=True`, with each type as its own reason. */
const conditionsIn = (text: string) =>
  text.split(' ').map((each) => {
    const [type = '', status] = each.split('=');
    return { type, status, reason: type, message: `about ${type}` } as Condition;
  });

/** Runs the health check as Argo CD does: with the resource in `obj`. */
async function argoHealth(obj: object): Promise<string> {
  const lua = await new LuaFactory().createEngine({ enableProxy: false });
  lua.global.set('obj', { metadata: { generation: 1 }, spec: {}, ...obj });
  const { status } = await lua.doString(readFileSync('deploy/argocd/health.lua', 'utf8'));
  lua.global.close();
  return status;
}

const cases: [conditions: string, holds: string, reason: string, argo: string, hasFailed?: true][] = [
  ['Available=True Scaling=False SpecApplied=True Blocked=False', 'Ready', 'Reconciled', 'Healthy'],
  ['Available=False Blocked=False', 'Reconciling', 'Available', 'Progressing'],
  ['Available=True Upgrading=True Recovering=True', 'Reconciling', 'Upgrading', 'Progressing'],
  ['Available=True SpecApplied=False', 'Reconciling', 'SpecApplied', 'Progressing'],
  ['Available=True Recovering=True Degraded=True', 'Reconciling', 'Recovering', 'Degraded'],
  ['Available=True Scaling=True Blocked=True', 'Stalled', 'Blocked', 'Degraded'],
  ['Available=False Stopped=False', 'Reconciling', 'Stopped', 'Progressing'],
  ['Available=False Stopped=True', 'Ready', 'Reconciled', 'Suspended'],
  ['Available=True SpecApplied=False MaintenancePending=True', 'Reconciling', 'SpecApplied', 'Suspended'],
  ['Complete=False', 'Reconciling', 'Complete', 'Progressing'],
  ['Complete=True Failed=False', 'Ready', 'Reconciled', 'Healthy'],
  ['Complete=False Failed=True', 'Stalled', 'Failed', 'Degraded'],
  ['Complete=False', 'Stalled', 'Complete', 'Degraded', true],
];

for (const [text, holds, reason, argo, hasFailed = false] of cases)
  test(`${text}: only ${holds} is true, and Argo CD shows ${argo}`, async () => {
    const summary = readinessOf(conditionsIn(text), hasFailed);
    assert.deepEqual(
      summary.filter(({ status }) => status === 'True').map((each) => [each.type, each.reason]),
      [[holds, reason]],
    );
    const conditions = [...conditionsIn(text), ...summary];
    assert.equal(await argoHealth({ status: { observedGeneration: 1, conditions } }), argo);
    assert.equal(await argoHealth({ status: { observedGeneration: 0, conditions } }), 'Progressing');
  });

test('Argo CD waits for a resource without a status, and shows a paused one as suspended', async () => {
  assert.equal(await argoHealth({}), 'Progressing');
  assert.equal(await argoHealth({ spec: { paused: true }, status: { observedGeneration: 1 } }), 'Suspended');
});

test('a cluster whose members are all ready is not Ready until its switchover is over', () => {
  const holding = (operation: object) =>
    readinessOf(conditionsIn('Available=True Recovering=False'), false, [
      { reason: 'Switchover', class: 'change', ...operation },
    ]).flatMap(({ type, status, reason }) => (status === 'True' ? `${type} ${reason}` : []));
  assert.deepEqual(holding({}), ['Reconciling Switchover']);
  assert.deepEqual(holding({ waitsFor: 'paused' }), ['Ready Reconciled']);
});

test('a Ready that the kind defines itself is kept', () => {
  const [ready, reconciling] = readinessOf(conditionsIn('Ready=True Scaling=True'), false);
  assert.deepEqual([ready?.status, ready?.reason, reconciling?.status], ['True', 'Ready', 'True']);
});

test("an engine's own Ready does not hold while the cluster is unavailable", () => {
  const [ready] = readinessOf(
    [
      { type: 'Ready', status: 'True', reason: 'Serving', message: '' },
      { type: 'Available', status: 'False', reason: 'DiskStalled', message: '' },
    ],
    false,
  );
  assert.deepEqual([ready?.status, ready?.reason], ['False', 'DiskStalled']);
});
