import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engine as app } from '../../engines/app/index.ts';
import type { Engine } from '../../reconciler/contract.ts';
import type { Decision } from '../../reconciler/decision.ts';
import { createClusterState } from './state.ts';

const engine = app as Engine;
const names = Array.from({ length: 1000 }, (_, number) => `db${number}`);
const resourceOf = (name: string) => ({ apiVersion: 'v1', kind: 'App', metadata: { name, uid: name } });

/** The clusters whose records survive, if only `listed` were known when the records arrived. */
function keptAfter(listed: string[] | undefined): string[] {
  const state = createClusterState([engine]);
  if (listed) state.resource(engine, { type: 'listed', items: listed.map(resourceOf) });
  for (const name of names)
    state.decision({
      key: `app/default/${name}`,
      engine: { name: 'app' },
      resource: { uid: name },
    } as Decision);
  state.resource(engine, { type: 'listed', items: names.map(resourceOf) });
  return state.clusters().flatMap(({ resource, decision }) => (decision ? [resource.metadata.name] : []));
}

test('only the newest records without a resource are kept', () => {
  const kept = keptAfter(['db0']);
  assert.ok(kept.length <= 201, `${kept.length} are kept`);
  assert.deepEqual([kept[0], ...kept.slice(-100)], ['db0', ...names.slice(-100)]);
});

test('no record is dropped before the resources are listed', () => {
  assert.deepEqual(keptAfter(undefined), names);
});
