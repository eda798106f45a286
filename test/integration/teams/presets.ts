import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { parse } from 'yaml';
import { presetType } from '../../../libs/controllers/preset/resource.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { until } from '../../support/wait.ts';
import { appType, clusters, type Fleet, limitMs } from './fleet.ts';

const small = {
  kind: 'App',
  values: {
    members: 1,
    command: ['sh', '-c', 'trap "exit 0" TERM; sleep 3000 & wait'],
    storage: { size: '1Gi' },
    pod: { resources: { requests: { cpu: '10m', memory: '16Mi' } } },
  },
  limits: { members: { max: 2 } },
};

/** It leaves the thirty clusters running, with one member each. */
export function presets({ dir, kube, create, holds, quorate }: Fleet): void {
  test('thirty clusters follow their presets, and ten wait for theirs to exist', async () => {
    await create(presetType, { namespace: 'shop', name: 'small' }, small);
    const written = await quorate('new', 'app', 'app10', '--preset', 'small');
    await writeFile(join(dir, 'new.yaml'), written);
    const forecast = await quorate('plan', '--file', join(dir, 'new.yaml'), '--namespace', 'shop');
    assert.match(forecast, /Note: preset small sets .*spec\.members[\s\S]*Healthy: 1 member is/);

    const spec = { ...parse(written).spec, image: 'script:1' };
    for (const cluster of clusters) await create(appType, cluster, spec);
    assert.match(await holds(appType, 'mail', 'app39', 'Blocked'), /preset small is not in namespace mail/);
    assert.deepEqual((await kube.list(resourceTypes.pod, { namespace: 'mail' })).items, []);
    await create(presetType, { namespace: 'mail', name: 'small' }, small);
    for (const { namespace, name } of clusters) await holds(appType, namespace, name, 'Available');
    assert.equal((await kube.list(resourceTypes.pod)).items.length, 30);
  });

  test('an invalid or deleted preset harms no cluster, and its limits still apply', async () => {
    await kube.patch(presetType, 'shop', 'small', { spec: { values: { members: 'none' } } });
    assert.match(await holds(presetType, 'shop', 'small', 'Blocked'), /is invalid: members/);
    const { uid = '' } = (await kube.get(presetType, 'mail', 'small'))?.metadata ?? {};
    await kube.delete(presetType, 'mail', 'small', { uid });

    const podOf = async (namespace: string, name: string) =>
      (await kube.get(resourceTypes.pod, namespace, `${name}-0`))?.metadata.uid;
    for (const [namespace, name] of [
      ['shop', 'app11'],
      ['mail', 'app38'],
    ] as const) {
      const lost = (await podOf(namespace, name)) ?? '';
      await kube.delete(resourceTypes.pod, namespace, `${name}-0`, { uid: lost });
      await until(
        `${name} is healed`,
        async () => ((await podOf(namespace, name)) ?? lost) !== lost,
        limitMs,
      );
    }

    await kube.patch(appType, 'mail', 'app37', { spec: { members: 3 } });
    assert.match(await holds(appType, 'mail', 'app37', 'Blocked'), /spec\.members must be at most 2/);
    await kube.patch(appType, 'mail', 'app37', { spec: { members: 1 } });
    assert.equal((await kube.list(resourceTypes.pod)).items.length, 30);
  });
}
