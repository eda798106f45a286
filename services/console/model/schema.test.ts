import assert from 'node:assert/strict';
import { test } from 'node:test';
import { plannerOf } from '../../../libs/engines/planners.ts';
import { problemsIn, suggestionsAfter } from './schema.ts';

const { resource } = plannerOf('redis') ?? assert.fail();

test('what is wrong is told with its place, whatever is typed', () => {
  const marked = (text: string) => problemsIn(text, resource).map(({ from, to }) => text.slice(from, to));
  assert.deepEqual(marked('spec:\n  shards: 3\n  config: {maxmemory: 2gb}\n'), []);
  assert.deepEqual(marked('spec:\n  shards: 2\n  storage:\n    size: 1Gi\n    constructor: 1\n'), [
    'constructor',
    '2',
  ]);
  for (const text of ['', '- 1', 'spec: [', 'spec: *nowhere', 'spec: 1'])
    assert.equal(marked(text).length, 1, text);
});

test('fields are offered by the place, and values by the field', () => {
  const offered = (text: string) => suggestionsAfter(text, resource).map(({ label }) => label);
  assert.ok(offered('spec:\n  storage:\n    size: 1Gi\n  ').includes('shards'));
  assert.ok(offered('spec:\n  shards: 3\n  storage:\n    ').includes('size'));
  assert.deepEqual(offered('spec:\n  backup:\n    drill: '), ['daily', 'weekly', 'monthly']);
  assert.deepEqual(offered('spec:\n  nothing:\n    '), []);
});
