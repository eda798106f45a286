import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { Permission, WatchableKube } from '../../../libs/kube/client.ts';
import { kubernetesUsers } from './users.ts';

test("a user's access reviews share connections, with at most eight in flight", async () => {
  let [connected, running, most] = [0, 0, 0];
  const may = async ({ namespace }: Permission) => {
    most = Math.max(most, ++running);
    await setImmediate();
    running--;
    return namespace === 'team-7';
  };
  const user = await kubernetesUsers('local', () => {
    connected++;
    return { may, close: async () => {} } as WatchableKube;
  })('token');
  const answers = await Promise.all(
    Array.from({ length: 40 }, (_, number) =>
      user.may('see', { kube: 'local', key: `etcd/team-${number}/db` }),
    ),
  );
  assert.deepEqual([answers.indexOf(true), answers.lastIndexOf(true), connected, most], [7, 7, 1, 8]);
});
