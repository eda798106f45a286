import assert from 'node:assert/strict';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import type { NatsConnection } from '@nats-io/transport-node';
import { takeSnapshot } from './snapshots.ts';

/** The file is unlinked, so only its descriptor leads to it. */
function bufferOnDisk(): Buffer {
  const paths = readdirSync('/proc/self/fd').map((descriptor) => `/proc/self/fd/${descriptor}`);
  function isBuffer(path: string): boolean {
    try {
      return readlinkSync(path).includes('/snapshot-');
    } catch {
      // That of the listing itself is closed by now.
      return false;
    }
  }
  return readFileSync(paths.find(isBuffer) ?? assert.fail('no buffer is open'));
}

test("a snapshot reaches the node's disk only encrypted, and is read back whole", async () => {
  const parts = ['a planted message, ', 'and another', ''].map((text) => Buffer.from(text));
  const chunks = Object.assign(
    parts.map((data) => ({ data, respond: () => true })),
    { unsubscribe: () => undefined },
  );
  const client = { subscribe: () => chunks, request: async () => ({ json: () => ({}) }) };
  const { content } = await takeSnapshot(client as unknown as NatsConnection, 'orders');
  const [stored, sent] = [bufferOnDisk(), Buffer.concat(parts)];
  assert.equal(stored.length, sent.length);
  assert.ok(!stored.includes('planted'));
  assert.deepEqual(await buffer(content), sent);
});
