import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Engine } from '../../engine/contract.ts';
import { simulatedNode } from '../../members/simulate/node.ts';
import { storyWith } from '../../members/testing/story.ts';
import { mongodbBy } from './index.ts';
import { mongodbLikeness } from './likeness.ts';
import { mongodbSpec } from './resource.ts';

test('applications get two minutes to hear of TLS before they are refused without it', async () => {
  const likeness = mongodbLikeness(() => node.disks());
  const node = simulatedNode('mongodb', likeness);
  const { until, edit } = storyWith(mongodbBy(likeness.connect) as Engine, node, mongodbSpec.parse({}));
  await until('all is well', ({ reason }) => reason === 'Healthy');
  edit({ tls: {} });
  await until('applications are told', ({ steps }) => steps.some(({ step }) => step === 'applyBinding'));
  const toldMs = node.nowMs();
  await until('members require it', ({ steps }) => JSON.stringify(steps).includes('requireTLS'));
  assert.ok(node.nowMs() - toldMs >= 110_000, `after ${node.nowMs() - toldMs} ms`);
});
