import assert from 'node:assert/strict';
import { test } from 'node:test';
import { kafkaLifecycle, small } from '../lifecycles/kafka.ts';
import { watchedCluster } from '../lifecycles/running-cluster.ts';
import { openStage } from '../stage.ts';

const seen = await openStage();
const { stage } = seen;
const cluster = watchedCluster(seen, 'last', kafkaLifecycle);

test('a broker that stops after its quorum does not wait for it, and shuts down cleanly', async () => {
  const topics = [{ name: 'orders', partitions: 3 }];
  await cluster.apply({ ...small, ...kafkaLifecycle.upgrade?.spec, members: 3, topics });
  await cluster.settles(3);
  const log = stage.kubectl('logs', '--follow', '--tail=0', 'last-3');
  // In a plain stop, the members race.
  const others = cluster.pods().filter(({ metadata }) => metadata.name !== 'last-3');
  await stage.node.signal(others, 'SIGSTOP');
  await cluster.patch({ stopped: true });
  assert.match(await log, /No controller quorum/);
  await stage.node.signal(others, 'SIGCONT');
  await cluster.until('all have stopped', () => cluster.pods().length === 0);
  await cluster.patch({ stopped: false });
  await cluster.settles(3);
  assert.match(await stage.kubectl('logs', 'last-3'), /Skipping recovery .* clean shutdown/);
});
