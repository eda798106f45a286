import assert from 'node:assert/strict';
import { test } from 'node:test';
import { freePort } from './servers.ts';

test('no port is given out twice, although nothing listens on it yet', async () => {
  const ports = new Set<number>();
  // By chance alone, about six of these would repeat.
  for (let count = 0; count < 500; count++) ports.add(await freePort());
  assert.equal(ports.size, 500);
});
