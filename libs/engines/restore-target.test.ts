import assert from 'node:assert/strict';
import { test } from 'node:test';
import { blockerOf, servesWith } from '../controllers/restore/target-status.ts';
import { reconciled } from './testing/reconciled.ts';

test('an App does not serve all restored data at any point of a restart', async () => {
  const cluster = await reconciled('app');
  const serves = () => servesWith({ ...cluster.resource(), status: cluster.status }, cluster.pods(), true);
  assert.ok(serves());
  await cluster.lose('example-0');
  assert.equal((await cluster.until(serves)).plan?.reason, 'Healthy');
});

test('the evidence against an invalid spec is read from the status', async () => {
  const cluster = await reconciled('postgres', { members: 1 });
  const invalid = () => blockerOf({ ...cluster.resource(), status: cluster.status }).invalid;
  assert.equal(invalid(), undefined);
  await cluster.edit({ durability: 'strict' });
  await cluster.until(invalid);
  assert.match(invalid() ?? '', /strict needs a second member/);
});
