import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { connectBus } from '../../libs/bus/bus.ts';
import type { ReadMessage } from '../../libs/bus/read.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import { readDecision } from '../../libs/reconciler/decision.ts';
import { replay } from '../../libs/reconciler/replay.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { programsNeeded } from '../../services/cli/toolchain/programs.ts';
import { createClusters } from '../bench/load/clusters.ts';
import { createTestLog } from '../support/log.ts';
import { toyEngine } from './engine/engine.ts';
import { type Stand, startStand } from './stand.ts';

/** The size `small`. chart-values.test.ts checks that the NATS folder survives a container restart. */

const containers = ['nats-server', 'redis-server', 'operator-1'];

async function historyOf({ natsUrl: url }: Stand, stream: 'events' | 'decisions'): Promise<ReadMessage[]> {
  const signal = AbortSignal.timeout(120_000);
  const bus = await connectBus({ url, name: 'test', streams: 'as they are', log: createTestLog(), signal });
  try {
    const messages: ReadMessage[] = [];
    for await (const message of bus.read({ stream, signal })) messages.push(message);
    return messages;
  } finally {
    await bus.close();
  }
}

test('the history survives a crash of all containers of the small pod, continues, and can be replayed', async () => {
  await using opened = new AsyncDisposableStack();
  const dir = await mkdtemp(join(tmpdir(), 'quorate-small-'));
  opened.defer(() => rm(dir, { recursive: true, force: true }));
  const programs = await ensurePrograms(programsNeeded({ kube: false, nats: false, redis: false }), () => {});
  const stand = await startStand({ dir, programs, size: 'small', report: () => {} });
  opened.defer(() => stand.stop());
  await stand.startWorkers(1);
  await createClusters(stand, { first: 0, end: 3 }, () => {});
  const before = { events: await historyOf(stand, 'events'), decisions: await historyOf(stand, 'decisions') };

  await Promise.all(containers.map((name) => stand.crash(name)));
  for (const name of containers) await stand.process(name).start();
  await createClusters(stand, { first: 3, end: 4 }, () => {});

  for (const stream of ['events', 'decisions'] as const) {
    const [old, all] = [before[stream], await historyOf(stand, stream)];
    assert.ok(old.length >= 3 && all.length > old.length, `${stream}: ${old.length}, then ${all.length}`);
    assert.deepEqual(all.slice(0, old.length), old);
  }
  for (const { payload } of before.decisions)
    assert.equal(replay(toyEngine as Engine, readDecision(JSON.parse(payload))).outcome, 'equal');
});
