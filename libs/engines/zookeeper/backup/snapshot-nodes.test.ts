import assert from 'node:assert/strict';
import { test } from 'node:test';
import { countNodes } from './snapshot-nodes.ts';

const int = (value: number) => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};
const text = (value: string) => Buffer.concat([int(value.length), Buffer.from(value)]);
const long = (value: number) => Buffer.concat([int(0), int(value)]);
const node = (path: string, data: string | null, owner = 0) =>
  Buffer.concat([
    ...[text(path), data === null ? int(-1) : text(data), long(1)],
    ...[Buffer.alloc(44), long(owner), long(7)],
  ]);

/** One session and one ACL. */
const head = [
  ...[Buffer.from('ZKSN'), int(2), long(1), int(1), long(5), int(4000)],
  ...[int(1), long(1), int(1), int(31), text('world'), text('anyone')],
];
const snapshot = Buffer.concat([
  ...[...head, node('', ''), node('/orders', null), node('/orders/1', 'a'.repeat(300)), node('/lock', '', 5)],
  ...[text('/'), long(9)],
]);

test('counts persistent znodes, regardless of block boundaries', () => {
  for (const size of [1, 7, 100, snapshot.length]) {
    const counter = countNodes();
    assert.equal(counter.nodes(), undefined);
    for (let place = 0; place < snapshot.length; place += size)
      counter.update(snapshot.subarray(place, place + size));
    assert.equal(counter.nodes(), 3);
  }
});

test('a compressed snapshot gives no count', () => {
  const counter = countNodes();
  counter.update(Buffer.from([0x1f, 0x8b, 8, 0, 0]));
  assert.equal(counter.nodes(), undefined);
});
