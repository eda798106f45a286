import assert from 'node:assert/strict';
import { test } from 'node:test';
import { natsSpec } from './resource.ts';
import { natsRules } from './rules.ts';

const imageOf = (spec: object) => natsRules.template(natsSpec.parse(spec)).imageOf('2.10.27');

test('spec.image names another registry, and without it members keep their image', () => {
  assert.equal(imageOf({ image: 'registry.example/nats' }), 'registry.example/nats:2.10.27-alpine');
  assert.equal(imageOf({}), 'docker.io/library/nats:2.10.27-alpine');
});
