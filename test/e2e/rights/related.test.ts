import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rightsTemplates } from '../../../deploy/chart/rights.ts';
import type { Engine } from '../../../libs/reconciler/contract.ts';
import { toyEngine } from '../../pipeline/engine/engine.ts';

test('a related kind is watched as a cluster is, and the worker may list it and write its status', () => {
  const rights = rightsTemplates([toyEngine as Engine]);
  assert.match(rights, /resources: \[toys, chores\]\n {2}verbs: \[list, watch\]/);
  assert.match(rights, /resources: \[chores\]\n {2}verbs: \[list\]/);
  assert.match(rights, /resources: \[chores\/status\]\n {2}verbs: \[patch\]/);
});
