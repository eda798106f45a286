import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from '../../test/support/wait.ts';
import { createMetrics } from './metrics.ts';

test('a blocked event loop shows in a later scrape', async () => {
  const registry = createMetrics('test');
  const scrape = async () =>
    Number(/^nodejs_eventloop_lag_max_seconds (\S+)$/m.exec(await registry.metrics())?.[1]);
  assert.equal(await scrape(), 0);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600);
  await until('it is reported', async () => (await scrape()) >= 0.3);
});
