import assert from 'node:assert/strict';
import { test } from 'node:test';
import { script } from '../../../sdk/plan.ts';
import { runInContainer } from '../../../sdk/testing/index.ts';

const limitFor = (limit: string, env: object = {}): string =>
  runInContainer(
    `${script('libs/engines/nats/pod/memory.sh')}\nprintenv GOMEMLIMIT || :`,
    { 'memory.max': limit },
    env,
  );

test('GOMEMLIMIT follows the memory limit, unless it is set', () => {
  assert.equal(limitFor(String(2 ** 30)), '819MiB');
  assert.equal(limitFor(String(2 ** 30), { GOMEMLIMIT: '1GiB' }), '1GiB');
  assert.equal(limitFor('max'), '');
});
