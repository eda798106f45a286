import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createMemoryKube } from '../../../kube/memory-kube.ts';
import type { RedisNode } from '../client/client.ts';
import { redisSteps } from './index.ts';

test('never meets a node of another cluster that has reused the address', async () => {
  const ids: Record<string, string> = { '10.0.0.1': 'anchor', '10.0.0.2': 'ours', '10.0.0.3': 'of another' };
  const met: string[] = [];
  const connect = (ip: string) =>
    ({
      look: async () => ({ id: ids[ip] }),
      meet: async (address: string) => void met.push(address),
      close: () => undefined,
    }) as unknown as RedisNode;
  const { meet } = redisSteps(connect, Date.now, () => undefined);
  const others = [
    { id: 'ours', ip: '10.0.0.2' },
    { id: 'ours, too', ip: '10.0.0.3' },
  ];
  const context = {
    key: { engine: 'redis', namespace: 'default', name: 'example' },
    kube: createMemoryKube(),
    signal: new AbortController().signal,
  };
  await meet?.({ at: { id: 'anchor', ip: '10.0.0.1' }, others }, context);
  assert.deepEqual(met, ['10.0.0.2']);
});
