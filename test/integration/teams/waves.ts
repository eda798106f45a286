import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { upgradesByLabel, upgradeType } from '../../../libs/members/upgrade/resource.ts';
import { until } from '../../wait.ts';
import { appType, clusters, conditionOf, type Fleet, limitMs } from './fleet.ts';

export function waves({ stack, kube, create, holds, quorate, decisions }: Fleet): void {
  const running = async (image: string) =>
    (await kube.list(resourceTypes.pod)).items.filter((pod) =>
      JSON.stringify(pod['spec']).includes(`"${image}"`),
    );
  const upgrade = (name: string) => kube.get(upgradeType, 'shop', name);
  const statusOf = async (name: string) =>
    ((await upgrade(name))?.['status'] ?? {}) as Record<string, string>;

  test('a version that does not start reaches one cluster of thirty', async () => {
    for (const { namespace, name } of clusters.filter((cluster) => cluster.namespace !== 'shop'))
      await kube.patch(appType, namespace, name, { metadata: { labels: { [upgradesByLabel]: 'shop' } } });
    await create(
      upgradeType,
      { namespace: 'shop', name: 'broken' },
      { kind: 'App', to: '3', allowMajor: true, wellFor: '1s' },
    );
    const told = await holds(upgradeType, 'shop', 'broken', 'Blocked');
    assert.match(told, /one failure stops .* mail\/app30: Degraded: app30-0: its image cannot be pulled/);
    assert.equal((await running('script:3')).length, 1);

    await kube.patch(appType, 'mail', 'app30', { spec: { image: 'script:1' } });
    await holds(appType, 'mail', 'app30', 'Available');
    assert.deepEqual([(await statusOf('broken'))['state'], await running('script:3')], ['Stopped', []]);
  });

  test('thirty clusters are foreseen, and upgraded wave by wave, though Quorate is killed in the middle', async () => {
    const options = [
      '--wave',
      '1,10%,50%',
      '--well-for',
      '1s',
      '--namespace',
      'shop',
      '--name',
      'good',
      '--yes',
    ];
    await assert.rejects(quorate('upgrade', 'app', '--to', '2', ...options), {
      code: 1,
      stdout: /--allow-major[\s\S]*Nothing was begun/,
    });
    const foreseen = await quorate('upgrade', 'app', '--to', '2', '--allow-major', ...options);
    const sizes = [1, 2, 3, 4].map(
      (wave) => foreseen.match(RegExp(`^Wave ${wave} .* 1 → 2 .* Healthy$`, 'gm'))?.length,
    );
    assert.deepEqual(sizes, [1, 2, 12, 15], foreseen);

    await until('the first wave is over', async () => (await running('script:2')).length > 1, limitMs);
    for (const name of ['worker-1', 'watcher', 'observer']) stack.process(name).kill('SIGKILL');
    const isOver = async () => ['Complete', 'Stopped'].includes((await statusOf('good'))['state'] ?? '');
    await until('it is over', isOver, limitMs);
    const { state, wave, upgraded } = await statusOf('good');
    const said = conditionOf(await upgrade('good'), 'Complete')?.message;
    assert.deepEqual([state, wave, upgraded], ['Complete', '4 of 4', '30 of 30'], said);
    assert.equal((await running('script:2')).length, 30);

    // By the records of the clusters themselves: none has seen the new version before all of the waves before had it running.
    const ofApps = (await decisions()).filter(
      ({ spec }) => (spec as { image?: string } | null)?.image === 'script:2',
    );
    const order = clusters.map(({ namespace, name }) => `app/${namespace}/${name}`).sort();
    const firstMs = (key: string, reason?: string) =>
      ofApps.find((each) => each.key === key && (!reason || each.plan?.reason === reason))?.nowMs ??
      Number.NaN;
    for (const end of [1, 3, 15]) {
      const wellMs = Math.max(...order.slice(0, end).map((key) => firstMs(key, 'Healthy')));
      assert.ok(
        order.slice(end).every((key) => firstMs(key) >= wellMs + 1000),
        `after ${end}`,
      );
    }
  });
}
