import assert from 'node:assert/strict';
import { test } from 'node:test';
import { backupOfTopics } from '../testing/backups.ts';
import { backupDriver } from './index.ts';

test('a restore in place finds colliding topics before any member stops', async () => {
  await backupDriver.preflight?.(backupOfTopics('shop.a', 'shop-a'));
  await assert.rejects(async () => backupDriver.preflight?.(backupOfTopics('shop.a', 'other', 'shop_a')), {
    retryable: false,
    message: /shop\.a and shop_a collide/,
  });
});
