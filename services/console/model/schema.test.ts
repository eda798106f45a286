import assert from 'node:assert/strict';
import { test } from 'node:test';
import { plannerOf } from '../../../libs/engines/planners.ts';
import { structuralSchemaOf } from '../../../libs/kube/schema.ts';
import { problemsIn, suggestionsAfter } from './schema.ts';

const { spec } = plannerOf('redis')?.resource ?? assert.fail();
const kind = { spec, schema: structuralSchemaOf(spec) };

test('errors have a position, for any input', () => {
  const marked = (text: string) => problemsIn(text, kind).map(({ from, to }) => text.slice(from, to));
  assert.deepEqual(marked('spec:\n  shards: 3\n  config: {maxmemory: 2gb}\n'), []);
  assert.deepEqual(marked('spec:\n  shards: 2\n  storage:\n    size: 1Gi\n    constructor: 1\n'), [
    'constructor',
    '2',
  ]);
  for (const text of ['', '- 1', 'spec: [', 'spec: *nowhere', 'spec: 1'])
    assert.equal(marked(text).length, 1, text);
});

test('a missing field is reported at its parent', () => {
  const { spec } = plannerOf('etcd')?.resource ?? assert.fail();
  assert.deepEqual(problemsIn('spec:\n  paused: true\n', { spec, schema: structuralSchemaOf(spec) }), [
    { from: 0, to: 4, message: 'spec.size: is missing' },
  ]);
});

test('completion offers fields by position, and values by field', () => {
  const offered = (text: string) => suggestionsAfter(text, kind).map(({ label }) => label);
  assert.ok(offered('spec:\n  storage:\n    size: 1Gi\n  ').includes('shards'));
  assert.ok(offered('spec:\n  shards: 3\n  storage:\n    ').includes('size'));
  assert.deepEqual(offered('spec:\n  backup:\n    drill: '), ['daily', 'weekly', 'monthly']);
  assert.deepEqual(offered('spec:\n  nothing:\n    '), []);
});
