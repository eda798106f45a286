import assert from 'node:assert/strict';
import { test } from 'node:test';
import { awaitMemberNames } from './member-names.ts';

const member = { host: 'db-0.db.shop.svc', ip: '10.0.0.13' };

test("a backup waits while DNS has no IP for a new pod, or its former pod's", async (t) => {
  const answers = [
    () => Promise.reject(new Error('ENOTFOUND')),
    async () => ['10.0.0.12'],
    async () => ['::1', member.ip],
  ];
  await awaitMemberNames([{ ...member, sinceMs: Date.now() }], t.signal, () =>
    (answers.shift() ?? assert.fail())(),
  );
  assert.deepEqual(answers, []);
});

test('it believes DNS once the caches have expired', async (t) => {
  const resolve = t.mock.fn(async () => ['10.0.0.14']);
  await awaitMemberNames([{ ...member, sinceMs: Date.now() - 60_000 }], t.signal, resolve);
  assert.equal(resolve.mock.callCount(), 0);
});
