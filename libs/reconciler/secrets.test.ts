import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { isSameText, redact } from './secrets.ts';

const canary = 'canary-5f2d8c';
const key = 'a key of the digests';
const token = /^\(secret [0-9a-f]{4}-[0-9a-f]{16}\)$/;

test('variable values are redacted in every list of variables, and nothing else is', () => {
  const valueFrom = { secretKeyRef: { name: 'login', key: 'password' } };
  const given = {
    metadata: {
      labels: { env: canary },
      annotations: { copy: `{"env":[{"value":"${canary}"}]}`, networks: `[{"name":"${canary}-net"}]` },
    },
    spec: {
      etcdEnv: [{ name: 'A', value: canary, odd: { deep: [canary, 7] } }, { name: 'B', valueFrom }, canary],
      containers: [
        {
          name: canary,
          env: [
            { name: 'SHORT', value: '3' },
            { name: 'EMPTY', value: '' },
          ],
        },
      ],
    },
  };
  const { metadata, spec } = redact(given, key);
  assert.deepEqual(metadata, given.metadata);
  const [variable, reference, odd] = spec.etcdEnv as [{ value: string }, unknown, string];
  assert.match(variable.value, token);
  assert.deepEqual(
    variable,
    { name: 'A', value: odd, odd: { deep: [odd, 0] } },
    'the same for the same value',
  );
  assert.deepEqual(reference, { name: 'B', valueFrom });
  const [container] = spec.containers;
  assert.equal(container?.name, canary);
  assert.match(container.env[0]?.value ?? '', token);
  assert.equal(container.env[1]?.value, '');
});

test("a Secret's data is hidden key by key, and the copy that kubectl keeps of an object is left out", () => {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': canary, kept: 'yes' };
  const secret = {
    kind: 'Secret',
    metadata: { annotations },
    data: { a: canary, b: 'eA==' },
    type: 'Opaque',
  };
  const { data, ...rest } = redact({ made: secret }, key).made;
  assert.deepEqual(rest, { kind: 'Secret', metadata: { annotations: { kept: 'yes' } }, type: 'Opaque' });
  assert.match(data.a, token);
  assert.match(data.b, token);
  assert.notEqual(data.a, data.b);
  assert.deepEqual(redact({ kind: 'ConfigMap', data: { a: 'x' } }, key).data, { a: 'x' });
});

test('JSON without secret fields is unchanged', async () => {
  await fc.assert(fc.property(fc.jsonValue(), (json) => assert.deepEqual(redact(json, key), json)));
});

test('digests are compared only if they have the same key', () => {
  const tokenOf = (value: string, digestKey: string) => redact({ env: [value] }, digestKey).env[0] ?? '';
  const other = 'another key of digests';
  assert.notEqual(tokenOf(canary, key), tokenOf(canary, other));
  assert.equal(isSameText(tokenOf(canary, key), tokenOf(canary, key)), true);
  assert.equal(isSameText(tokenOf(canary, key), tokenOf('changed', key)), false);
  assert.equal(isSameText(tokenOf(canary, key), tokenOf('changed', other)), true);
  assert.equal(
    isSameText(tokenOf(canary, key), canary),
    true,
    'a text that is not hidden tells nothing of one that is',
  );
  assert.equal(isSameText(tokenOf(canary, key), ''), false);
  assert.equal(isSameText('one', 'other'), false);
});

test('variables that were written as a map are hidden, too', () => {
  const { env } = redact({ values: { pod: { env: { PASSWORD: canary, name: canary } } } }, key).values.pod;
  assert.match(env.PASSWORD, token);
  assert.match(env.name, token);
});
