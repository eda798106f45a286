import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../kube/object.ts';
import { allSimulated, simulated } from './testing/simulated.ts';

/** Blocked tells a person to act, and some of its commands lose data. Members that are only starting need nobody. */

for (const name of allSimulated)
  test(`${name}: a cluster is not blocked while the pods of two members start again`, async (t) => {
    const cluster = simulated(name);
    await cluster.settle();
    for (const { metadata } of cluster.pods().slice(0, 2))
      await cluster.node.kube.delete(resourceTypes.pod, 'default', metadata.name, {
        uid: metadata.uid ?? '',
      });
    cluster.node.tick();
    // The new pods stay Pending.
    t.mock.method(cluster.node, 'tick', () => undefined);
    for (let count = 0; count < 5; count++) assert.equal((await cluster.pass()).blocked, undefined);
    t.mock.restoreAll();
    await cluster.settle();
  });
