import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sharePodParts } from './shared-parts.ts';

test('pods keep their content, and share what is equal', () => {
  const podOf = (name: string, script: string) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, managedFields: [{ manager: name, fieldsV1: { 'f:spec': {} } }] },
    spec: { containers: [{ command: ['sh', '-c', script.repeat(300)] }] },
  });
  const make = () => [podOf('a', 'x'), podOf('b', 'x'), podOf('c', 'y')];
  const pods = make();
  pods.forEach(sharePodParts());
  assert.deepEqual(pods, make());
  assert.equal(new Set(pods.map(({ metadata }) => metadata.managedFields[0]?.fieldsV1)).size, 1);
});
