import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { mergePatch } from '../kube/merge-patch.ts';
import type { ObjectMeta } from '../kube/object.ts';
import { channelLabel, elsewhere, mainChannel } from './channel.ts';

const releases = [mainChannel, 'next', 'other'];

const happening = fc.oneof(
  fc.record({ label: fc.constantFrom(...releases, 'mistyped', null) }),
  fc.record({ passOf: fc.constantFrom(...releases) }),
);

test('one running release always manages a resource, and gives it up only in its own reconcile', async () => {
  await fc.assert(
    fc.property(fc.array(happening, { maxLength: 30 }), fc.constantFrom(...releases), (history, last) => {
      let metadata: ObjectMeta = { name: 'a' };
      let holder = mainChannel;
      const ending = [{ label: last }, ...[...releases, ...releases].map((passOf) => ({ passOf }))];
      for (const each of [...history, ...ending]) {
        const patch =
          'label' in each
            ? { labels: { [channelLabel]: each.label } }
            : { annotations: elsewhere(each.passOf, metadata)?.handOver ?? {} };
        metadata = mergePatch(metadata, patch) as ObjectMeta;
        const holding = releases.filter((release) => {
          const { why } = elsewhere(release, metadata) ?? {};
          return why === undefined || /^it (moves|stays)/.test(why);
        });
        assert.equal(holding.length, 1);
        if (holding[0] !== holder) assert.deepEqual({ ...each }, { passOf: holder });
        holder = holding[0] ?? '';
      }
      assert.equal(elsewhere(last, metadata), undefined);
    }),
  );
});

test('a stale request of an uninstalled release is not granted', () => {
  let metadata: ObjectMeta = { name: 'a' };
  const choose = (label: string | null, reconcileOf: string) => {
    metadata = mergePatch(metadata, { labels: { [channelLabel]: label } }) as ObjectMeta;
    const annotations = elsewhere(reconcileOf, metadata)?.handOver ?? {};
    metadata = mergePatch(metadata, { annotations }) as ObjectMeta;
  };
  choose('next', 'next');
  choose(null, mainChannel);
  choose('next', mainChannel);
  assert.equal(elsewhere(mainChannel, metadata), undefined);
});
