import assert from 'node:assert/strict';
import { test } from 'node:test';
import { copySpec } from '../controllers/restore/copy-spec.ts';
import { restoreSpec } from '../members/backup/restore-resource.ts';
import { allSimulated, type Simulated, simulated } from './testing/simulated.ts';

const drill = restoreSpec.parse({ backup: 'b', cluster: { name: 'example' }, drill: true });

async function assertForms(name: Simulated, more: object) {
  const storage = name === 'app' ? { size: '1Gi', path: '/data' } : {};
  const spec = copySpec(drill, { ...more, storage }, simulated(name).engine.copying ?? assert.fail());
  const copy = simulated(name === 'redis' ? 'redis with one shard' : name, JSON.parse(JSON.stringify(spec)));
  assert.equal((await copy.settle()).reason, 'Healthy');
}

for (const name of allSimulated)
  test(`${name}: the drill of a strict, paused cluster forms`, () =>
    assertForms(name, { paused: true, ...(name !== 'app' && { durability: 'strict' }) }));

test('the drill of a Redis Cluster drops the settings that one shard refuses', () =>
  assertForms('redis', { config: { 'min-replicas-to-write': 1 } }));

test("a restored Kafka takes neither its source's listeners nor the rights of anonymous clients", () => {
  const restore = restoreSpec.parse({ backup: 'b', cluster: { name: 'copy' } });
  const source = { tls: {}, users: [], listeners: [{ name: 'nodes', nodePort: 32_000 }], anonymous: {} };
  const spec = copySpec(restore, source, simulated('kafka').engine.copying ?? assert.fail());
  assert.deepEqual(JSON.parse(JSON.stringify(spec)), { tls: {}, users: [] });
});
