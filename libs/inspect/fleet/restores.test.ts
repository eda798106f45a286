import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engines } from '../../engines/index.ts';
import { historyRows } from './overview.ts';
import { createClusterState } from './state.ts';

const object = (name: string, fields = {}, namespace = 'data') => ({
  ...{ apiVersion: 'quorate.io/v1alpha1', kind: 'Any', metadata: { name, namespace } },
  ...fields,
});

const restore = (name: string, state: string, { cluster = {}, database = {}, namespace = 'data' } = {}) =>
  object(
    name,
    {
      spec: { cluster: { name: 'shared', ...cluster }, database: { name: 'shop' } },
      status: { state, database, conditions: [{ type: 'Complete', message: `it is ${state}` }] },
    },
    namespace,
  );

test('a cluster lists the partial restores that run in it, and those that keep data in it', () => {
  const state = createClusterState(engines);
  const list = (name: string, items: ReturnType<typeof object>[]) =>
    state.resource(engines.find((engine) => engine.name === name) ?? assert.fail(), {
      type: 'listed',
      items,
    });
  list('postgres', [object('shared'), object('other'), object('shared', {}, 'shop')]);
  list('backup', [object('shared')]);
  list('restore', [
    restore('runs', 'Running'),
    restore('keeps', 'Complete', { database: { kept: 'database shop_replaced' } }),
    restore('ended', 'Complete'),
    restore('failed', 'Failed'),
    restore('of-a-tenant', 'Running', { cluster: { namespace: 'data' }, namespace: 'shop' }),
    object('whole', { spec: { cluster: { name: 'shared' } } }),
  ]);
  const shown = state
    .views()
    .flatMap((view) =>
      historyRows(view).flatMap(({ label, text }) =>
        /^Restor/.test(label) ? `${view.key} ${label} ${text}` : [],
      ),
    );
  assert.deepEqual(shown, [
    'postgres/data/shared Restoring runs: it is Running',
    'postgres/data/shared Restored keeps: it is Complete',
  ]);
});
