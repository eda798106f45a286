import assert from 'node:assert/strict';
import { test } from 'node:test';
import { script } from '../../../sdk/plan.ts';
import { runInContainer } from '../../../sdk/testing/index.ts';

const heapFor = (limit: string, env: object = {}): string =>
  runInContainer(
    `${script('libs/engines/zookeeper/pod/heap.sh')}\necho "$heap"`,
    { 'memory.max': limit },
    env,
  );

test('the heap is half of the memory limit, unless a variable sizes it', () => {
  assert.equal(heapFor(String(2 ** 30)), '-Xmx512m');
  assert.equal(heapFor(String(2 ** 30), { JAVA_TOOL_OPTIONS: '-Xmx64m' }), '');
  assert.equal(heapFor('max'), '');
});
