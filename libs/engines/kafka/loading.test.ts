import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../../kube/definition.ts';
import { resourceTypes } from '../../kube/object.ts';
import { formatOrigin, originAnnotation } from '../../members/backup/origin.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as kafka } from './index.ts';
import { kafkaResource, kafkaSpec } from './resource.ts';
import { kafkaSimulator } from './simulator/simulator.ts';

const origin = formatOrigin({
  to: { s3: { bucket: 'backups' } },
  folder: 'monday',
  isEncrypted: false,
  restore: 'uid',
  askedAtMs: 0,
  image: 'quorate',
});

test('a restored cluster gets no clients until the restore completes, even if the restore pod fails', async () => {
  const simulator = kafkaSimulator(() => node.disks());
  const node = simulatedNode('kafka', simulator);
  const { until, settle, pods } = scenarioWith(
    kafka.connectedTo(simulator.connect) as Engine,
    node,
    kafkaSpec.parse({}),
  );
  for (const { metadata } of node.kube.kept(resourceTypeOf(kafkaResource)))
    metadata.annotations = { [originAnnotation]: origin };
  const loader = () => pods().find(({ metadata }) => metadata.name.includes('-load-'));
  const isOpen = () =>
    node.kube
      .kept(resourceTypes.service)
      .some(
        ({ metadata, spec }) =>
          metadata.name === 'example-client' && JSON.stringify(spec).includes('selector'),
      );
  async function ends(phase: string, words: object): Promise<void> {
    await until(
      'a restore pod exists',
      () =>
        loader()?.metadata.deletionTimestamp === undefined &&
        JSON.stringify(loader()?.['status'] ?? {}).includes('Running'),
    );
    assert.equal(isOpen(), false);
    const terminated = {
      exitCode: phase === 'Succeeded' ? 0 : 1,
      message: JSON.stringify(words),
      finishedAt: new Date(node.nowMs()).toISOString(),
    };
    Object.assign(loader()?.['status'] ?? {}, {
      phase,
      containerStatuses: [{ name: 'backup', state: { terminated } }],
    });
  }

  await ends('Failed', { code: 'KAFKA_UNREACHABLE', message: 'no answer', retryable: true });
  await ends('Failed', { code: 'BACKUP_DAMAGED', message: 'its checksum differs', retryable: false });
  const { blocked, status } = await until('the plan is blocked', (plan) => plan.blocked !== undefined);
  assert.match(blocked?.evidence ?? '', /its checksum differs$/);
  assert.partialDeepStrictEqual(status?.conditions, [{ type: 'Available', status: 'False' }]);
  node.kube.remove(resourceTypes.pod, loader() ?? assert.fail());
  await ends('Succeeded', { isWhole: true });
  await settle();
  assert.deepEqual([isOpen(), loader()], [true, undefined]);
});
