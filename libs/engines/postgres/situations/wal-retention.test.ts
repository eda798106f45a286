import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../../../kube/definition.ts';
import { decide } from '../../../reconciler/decide.ts';
import { simulated } from '../../testing/simulated.ts';
import type { PostgresFacts } from '../facts.ts';

const { engine, node, settle, nowMs } = simulated('postgres', { members: 3, storage: { size: '100Gi' } });
await settle();

async function planWith({ isAway = true, isRaised = false, usedGib = 10, config = {}, more = {} }) {
  const [resource] = node.kube.kept(resourceTypeOf(engine.resource));
  const key = { engine: 'postgres', namespace: 'default', name: 'example' };
  const { signal } = new AbortController();
  const facts = (await engine.observe({ key, kube: node.kube, resource, signal })) as PostgresFacts;
  const primary = facts.members['example-1'];
  assert.ok(primary?.ok);
  Object.assign(primary, { volume: { usedBytes: usedGib * 2 ** 30 } });
  Object.assign(primary.value, { walKeep: { mib: 512, isRaised } }, more);
  if (isAway) {
    primary.value.copies = primary.value.copies.filter((name) => !name.includes('3'));
    facts.members['example-3'] = { ok: false, code: 'POSTGRES_UNREACHABLE', error: 'timeout' };
  }
  const spec = { ...Object(resource?.['spec']), config };
  return decide(engine, { spec, deleting: false, facts, nowMs: nowMs() }).plan;
}

const sizesWith = async (given: Parameters<typeof planWith>[0]) =>
  (await planWith(given)).steps
    .filter(({ step }) => step === 'keepWal')
    .map(({ args }) => Object(args).sizeMib);

test('WAL is retained for a replica that is away, and never fills the volume', async () => {
  assert.deepEqual(await sizesWith({ isAway: false }), []);
  assert.deepEqual(await sizesWith({}), [512 + 25 * 1024]);
  assert.deepEqual(await sizesWith({ usedGib: 70 }), [512 + 5 * 1024]);
  assert.deepEqual(await sizesWith({ usedGib: 76 }), []);
  assert.deepEqual(await sizesWith({ isRaised: true, usedGib: 76 }), []);
  assert.deepEqual(await sizesWith({ isRaised: true, usedGib: 81 }), [null]);
  assert.deepEqual(await sizesWith({ isRaised: true, isAway: false }), [null]);
  assert.deepEqual(await sizesWith({ config: { wal_keep_size: '1GB' } }), []);
});

test('the status shows how far a clone is', async () => {
  const { status } = await planWith({ more: { sentPercent: 42 } });
  assert.equal(
    status?.conditions.find(({ type }) => type === 'Recovering')?.message,
    'not ready: example-3; example-1 has sent 42% of a base backup',
  );
});
