import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { differences } from './differences.ts';
import { observations } from './observations.ts';
import { fold, phrase } from './text.ts';

const fields = (before: unknown, after: unknown) => differences(before, after).map(phrase);
const observed = (before: unknown, after: unknown) => observations(differences(before, after));

test('values have differences if and only if they are unequal, in both directions', async () => {
  const json = fc.jsonValue();
  await fc.assert(
    fc.property(json, json, (one, other) => {
      assert.deepEqual(differences(one, structuredClone(one)), []);
      assert.equal(differences(one, other).length === 0, differences(other, one).length === 0);
    }),
    { numRuns: 200 },
  );
});

test('list items are matched by name, so that an insertion does not shift the rest', () => {
  const one = [{ name: 'b', ready: false }];
  const two = [
    { name: 'a', ready: true, image: 'etcd' },
    { name: 'b', ready: true },
  ];
  assert.deepEqual(fields({ pods: one }, { pods: two }), [
    '+ pods.a (name a, ready yes, image etcd)',
    'pods.b.ready no → yes',
  ]);
  assert.deepEqual(fields({ pods: two }, { pods: one }), ['− pods.a', 'pods.b.ready yes → no']);
});

test('a member that stops or resumes responding is reported once', () => {
  const good = { ok: true, value: { leader: 'a' } };
  const bad = { ok: false, error: 'could not be reached' };
  const members = (answer: object) => ({ members: { a: { status: answer, quorum: answer } } });
  assert.deepEqual(observed(members(good), members(bad)), ['a: no response (could not be reached)']);
  assert.deepEqual(observed(members(bad), members(good)), ['a: responding again']);
  assert.deepEqual(differences({ a: good }, { a: { ok: true, value: { leader: 'a' } } }), []);
});

test('a change that several members share is reported once', () => {
  const of = (leader: string) => ({ members: { a: { leader }, b: { leader }, c: { leader: 'c' } } });
  assert.deepEqual(observed(of('a'), of('b')), ['a, b: leader a → b']);
});

test('observations name Kubernetes objects, and no paths into the facts', () => {
  const of = (claims: object[], ready: boolean, lastNumber: number) => ({
    claims,
    pods: [{ name: 'a', ready }],
    resource: { notes: { notes: { lastNumber } } },
  });
  assert.deepEqual(observed(of([{ name: 'a' }], true, 3), of([], false, 4)), [
    'PVC a: gone',
    'pod a: not ready',
    'stored state: last number 3 → 4',
  ]);
});

test('lists of scalars show additions and removals, and JSON strings are parsed', () => {
  assert.deepEqual(fields({ ready: ['a', 'b'] }, { ready: ['b', 'c'] }), ['ready − a, + c']);
  assert.deepEqual(fields({ note: '{"last":3,"all":true}' }, { note: '{"last":4,"all":true}' }), [
    'note.last 3 → 4',
  ]);
});

test('long lists are folded, but never to hide a single item', () => {
  const items = ['a', 'b', 'c', 'd'];
  assert.deepEqual(fold(items, 3), items);
  assert.deepEqual(fold([...items, 'e'], 3), ['a', 'b', 'c', '… and 2 more']);
});

test('a JSON string that is nested too deeply is compared as text', () => {
  const deep = (inner: number) => `{"a":${'['.repeat(9000)}${inner}${']'.repeat(9000)}}`;
  assert.deepEqual(differences({ note: deep(1) }, { note: deep(2) }), [
    { path: ['note'], before: deep(1), after: deep(2) },
  ]);
});
