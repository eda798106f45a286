import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import type { SourceLink, SourceOrder } from '../../reconciler/source.ts';
import { followByDump } from './dump.ts';

function dumping() {
  const order: SourceOrder = { members: [] };
  const copies: (PromiseWithResolvers<void> & { signal: AbortSignal })[] = [];
  const follow = followByDump({ order: () => order, signal: new AbortController().signal } as SourceLink, {
    assertReady: async () => undefined,
    position: async () => 'at rest',
    copy({ signal }) {
      const copy = { ...Promise.withResolvers<void>(), signal };
      copies.push(copy);
      return copy.promise;
    },
  });
  return { order, copies, follow: () => turn().then(follow) };
}

test('each pause has a dump of its own, and the one before has ended by then', async () => {
  const { order, copies, follow } = dumping();
  assert.deepEqual([await follow(), copies.length], [{ isCaughtUp: false }, 0]);
  order.pausedMs = 1;
  await follow();
  order.pausedMs = 2;
  assert.deepEqual(
    [(await follow()).copying, copies.length, copies[0]?.signal.aborted],
    ['ending the dump', 1, true],
  );
  copies[0]?.resolve();
  assert.equal((await follow()).isCaughtUp, false);
  copies[1]?.resolve();
  assert.deepEqual(await follow(), { isCaughtUp: true, position: 'at rest' });
});

test('a dump that keeps failing ends the pause', async (t) => {
  t.mock.timers.enable({ apis: ['Date'] });
  const { order, copies, follow } = dumping();
  order.pausedMs = 1;
  let problem: string | undefined;
  for (let turns = 0; turns < 20 && !problem; turns++, t.mock.timers.tick(6000)) {
    ({ problem } = await follow());
    copies.at(-1)?.reject(new Error('disk full'));
  }
  assert.deepEqual([problem, copies.length], ['the dump fails: disk full', 5]);
});
