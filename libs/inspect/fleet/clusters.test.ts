import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { reconciled } from '../../engines/testing/reconciled.ts';
import type { WatchableKube } from '../../kube/client.ts';
import { type ResourceType, resourceTypes } from '../../kube/object.ts';
import { createLog } from '../../service/log.ts';
import { followClusters } from './clusters.ts';
import { createClusterState } from './state.ts';

test('a running cluster is never shown without its pods, although its resource is listed first', async () => {
  const { engine, node } = await reconciled('postgres', { members: 3 });
  const stop = new AbortController();
  const kube = {
    async list(type: ResourceType) {
      if (type === resourceTypes.pod) for (let turn = 0; turn < 20; turn++) await nextTurn();
      return node.kube.list(type, {});
    },
    openWatch: () => sleep(60_000, undefined, { signal: stop.signal }),
  } as unknown as WatchableKube;
  const state = createClusterState([engine]);
  let first: string[] | undefined;
  await followClusters(
    { kube, engines: [engine], log: createLog('test'), signal: stop.signal },
    state,
    () => {
      first ??= state.views()[0]?.members.map((member) => member.state);
      if (first) stop.abort();
    },
  );
  assert.deepEqual(first, ['ready', 'ready', 'ready']);
});
