import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engines } from '../../libs/engines/index.ts';
import { QuorateError } from '../../libs/errors/catalogue.ts';
import { type ResourceDefinition, resourceTypeOf } from '../../libs/kube/definition.ts';
import { createMemoryKube } from '../../libs/kube/memory-kube.ts';
import { apiVersionOf, labels, resourceTypes } from '../../libs/kube/object.ts';
import type { Tasks } from '../../libs/queue/tasks.ts';
import { createTestLog } from '../../test/support/log.ts';
import { resync } from './resync.ts';

test('after a Redis data loss, deleted clusters with retained PVCs are reconciled too', async () => {
  const kube = createMemoryKube();
  const put = (name: string, more: object) =>
    kube.put(resourceTypes.claim, {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: {
        name,
        namespace: 'shop',
        labels: { [labels.engine]: 'redis', [labels.cluster]: 'cache', ...more },
      },
    });
  put('cache-1', { [labels.keepUntil]: '2026-12-24T18.00.00Z' });
  put('cache-2', {});
  assert.deepEqual(await wokenIn(kube), ['redis/shop/cache']);
});

test('a rejected list does not stop the resync of other clusters', async () => {
  const kube = createMemoryKube();
  const type = resourceTypeOf(engines[0]?.resource as ResourceDefinition);
  kube.put(type, {
    apiVersion: apiVersionOf(type),
    kind: type.kind,
    metadata: { name: 'a', namespace: 'here' },
  });
  const list: typeof kube.list = (type, options = {}) => {
    if (options.namespace === 'gone') throw new QuorateError('KUBE_FORBIDDEN', 'no such namespace');
    return kube.list(type, options);
  };
  const triggered = await wokenIn({ namespaces: ['gone', 'here'], list });
  assert.deepEqual(triggered, [`${engines[0]?.name}/here/a`]);
});

async function wokenIn(kube: Parameters<typeof resync>[0]['kube']): Promise<string[]> {
  const stop = new AbortController();
  const triggered: string[] = [];
  const tasks = {
    async takeTurn(_name, _periodMs, work) {
      await work('first');
      stop.abort();
    },
    wake: async (key) => void triggered.push(key),
  } satisfies Partial<Tasks> as unknown as Tasks;
  const log = createTestLog();
  await resync({ kube, engines, tasks, periodMs: 1000, log, signal: stop.signal });
  return triggered;
}
