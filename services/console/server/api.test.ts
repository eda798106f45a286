import assert from 'node:assert/strict';
import { test } from 'node:test';
import { apiOf, type Sources } from './api.ts';

/** An endless stream of records, for a user with all permissions. */
function recordsOf(key: string, signal: AbortSignal) {
  const left = Promise.withResolvers<number>();
  async function* read(wanted: { stream: string; follow?: true; signal: AbortSignal }) {
    if (!wanted.follow) return;
    let count = 0;
    for (; !wanted.signal.aborted && count < 20_000; count++)
      yield { subject: 'quorate.events.any', time: new Date(), payload: '{}' };
    left.resolve(count);
    if (!wanted.signal.aborted) throw new Error('it is followed for ever');
  }
  const sources = { users: async () => ({ may: async () => true }), bus: () => ({ read }) };
  const asked = { kube: 'local', key, text: '', digest: '', token: '', signal };
  const lines = apiOf(sources as unknown as Sources).streams['records']?.(asked) ?? assert.fail();
  return { lines: lines[Symbol.asyncIterator](), left: left.promise };
}

test('the buffer for a stalled reader is bounded', async (t) => {
  const { lines, left } = recordsOf('etcd/default/db', t.signal);
  await lines.next();
  assert.ok((await left) <= 5001);
  await assert.rejects(async () => {
    while (!(await lines.next()).done);
  }, /reads records too slowly/);
});

test('the API serves only database clusters', async (t) => {
  for (const engine of ['preset', 'upgrade', 'backup'])
    await assert.rejects(recordsOf(`${engine}/default/db`, t.signal).lines.next(), {
      code: 'CONSOLE_REFUSED',
    });
});
