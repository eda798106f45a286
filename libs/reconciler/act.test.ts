import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createMemoryKube } from '../kube/memory-kube.ts';
import { act } from './act.ts';
import type { Engine, Step } from './contract.ts';

test('a second disruptive step is refused, and ends the plan', async () => {
  const stopped: unknown[] = [];
  async function stop(member: unknown) {
    stopped.push(member);
    return { outcome: 'done' };
  }
  const steps = [1, 2, 3].map((args): Step => ({ step: 'stop', why: '', args, disruptive: true }));
  const key = { engine: 'any', namespace: 'default', name: 'example' };
  const context = { key, kube: createMemoryKube(), signal: new AbortController().signal };
  const { records, error } = await act({ steps: { stop } } as unknown as Engine, steps, context, () => 0, []);
  assert.deepEqual([stopped, records.map(({ outcome }) => outcome)], [[1], ['done', 'failed', 'skipped']]);
  assert.match(error?.message ?? '', /second disruptive step/);
});
