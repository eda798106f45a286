import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeProtobuf } from './protobuf.ts';

/** A length-delimited protobuf field: a string or a message. */
const field = (id: number, ...content: (string | Buffer)[]): Buffer => {
  const bytes = Buffer.concat(content.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from([(id << 3) | 2, bytes.length]), bytes]);
};
const sent = (kind: string, ...fields: Buffer[]): Buffer =>
  Buffer.concat([Buffer.from('k8s\0'), field(1, field(1, 'v1'), field(2, kind)), field(2, ...fields)]);

test('an object is decoded with owners, version, finalizers and deliberately empty values', () => {
  const owner = [field(1, 'Pod'), field(3, 'a'), field(4, 'u-1'), field(5, 'v1'), Buffer.from([6 << 3, 1])];
  const metadata = field(
    1,
    ...[
      field(1, 'settings'),
      field(2, ''),
      field(6, '42'),
      field(8),
      field(11, field(1, 'on'), field(2, '')),
    ],
    ...[field(13, ...owner), field(14, 'test/wait')],
  );
  assert.deepEqual(decodeProtobuf(sent('ConfigMap', metadata, field(2, field(1, 'key'), field(2, '')))), {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name: 'settings',
      resourceVersion: '42',
      creationTimestamp: null,
      labels: { on: '' },
      ownerReferences: [{ kind: 'Pod', name: 'a', uid: 'u-1', apiVersion: 'v1', controller: true }],
      finalizers: ['test/wait'],
    },
    data: { key: '' },
  });
});

test('an unknown field or kind is rejected', () => {
  const metadata = field(1, field(1, 'a'));
  assert.ok(decodeProtobuf(sent('ServiceAccount', metadata)));
  const imagePullSecret = field(3, field(1, 'registry'));
  assert.throws(() => decodeProtobuf(sent('ServiceAccount', metadata, imagePullSecret)), { code: 415 });
  assert.throws(() => decodeProtobuf(sent('Pod', metadata)), { code: 415 });
});
