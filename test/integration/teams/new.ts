import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { postgresResource } from '../../../libs/engines/postgres/resource.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { until } from '../../support/wait.ts';
import { type Fleet, limitMs } from './fleet.ts';

/** It leaves the Postgres `shop` running, in the namespace `data`. */
export function newResource({ dir, kube, kubectl, create, holds, quorate }: Fleet): void {
  test('what "quorate new postgres" writes becomes a cluster as it is', async () => {
    const written = await quorate('new', 'postgres', 'shop');
    assert.match(
      written,
      /^ {2}# Number of members, one of which is the primary.*\n(.*#.*\n)* {2}members: 3$/m,
    );
    await writeFile(join(dir, 'shop.yaml'), written);
    await create(resourceTypes.namespace, { name: 'data' });
    await kubectl.run('apply', '--namespace', 'data', '--filename', join(dir, 'shop.yaml'));

    const type = resourceTypeOf(postgresResource);
    await holds(type, 'data', 'shop', 'Available');
    const status = async () =>
      (await kube.get(type, 'data', 'shop'))?.['status'] as { readyMembers?: number };
    await until('all three are ready', async () => (await status()).readyMembers === 3, limitMs);
  });
}
