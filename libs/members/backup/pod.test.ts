import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inheritedDigest, inheritedFrom } from './inherited.ts';
import { concurrencyVariable } from './job.ts';
import { type jobContainer, jobPod } from './pod.ts';

const inheritedWith = (pods?: object) =>
  inheritedFrom({ metadata: { name: 'orders' }, spec: { backup: { pods } } });

function settingsWith(pods?: object) {
  const job = { to: {}, folder: 'f', isEncrypted: false };
  const pod = jobPod({
    metadata: { name: 'p' },
    image: 'i',
    command: 'verify',
    job,
    place: job,
    clusterName: 'orders',
    inherited: inheritedWith(pods),
  });
  const [{ resources, command, env }] = (pod['spec'] as { containers: [ReturnType<typeof jobContainer>] })
    .containers;
  return [
    resources,
    command.find((word) => word.includes('old-space')),
    env.find(({ name }) => name === concurrencyVariable)?.value,
  ];
}

test('spec.backup.pods sets the resources, the heap and the concurrency', () => {
  const resources = { limits: { memory: '16Gi' } };
  assert.deepEqual(settingsWith({ resources, concurrency: 64 }), [
    resources,
    '--max-old-space-size=8192',
    '64',
  ]);
  assert.notEqual(inheritedDigest(inheritedWith({ resources })), inheritedDigest(inheritedWith()));
});

test('without resources, the memory limit follows the concurrency', () => {
  const limited = (memory: string) => ({ requests: { cpu: '100m', memory: '128Mi' }, limits: { memory } });
  assert.deepEqual(settingsWith(), [limited('512Mi'), undefined, undefined]);
  assert.deepEqual(settingsWith({ concurrency: 32 }), [limited('1Gi'), '--max-old-space-size=512', '32']);
});
