import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clusterFact } from '../../../libs/controllers/upgrade/clusters.ts';
import { upgradesByLabel, upgradeType } from '../../../libs/controllers/upgrade/resource.ts';
import { type KubeObject, resourceTypes } from '../../../libs/kube/object.ts';
import { until } from '../../support/wait.ts';
import { appType, clusters, conditionOf, type Fleet, limitMs } from './fleet.ts';

export function waves({ stack, kube, create, holds, quorate, decisions }: Fleet): void {
  const running = async (image: string) =>
    (await kube.list(resourceTypes.pod)).items.filter((pod) =>
      JSON.stringify(pod['spec']).includes(`"${image}"`),
    );
  const upgrade = (name: string) => kube.get(upgradeType, 'shop', name);
  const statusOf = async (name: string) =>
    ((await upgrade(name))?.['status'] ?? {}) as Record<string, string>;

  for (const [what, to, selector, report] of [
    ['cannot be pulled', '3', { [upgradesByLabel]: 'shop' }, /Degraded: app30-0: its image cannot be pulled/],
    // Without a probe it is briefly ready, so the failure can be detected in several ways.
    ['crashes', '4', {}, /Degraded: app30-0.*exit code 1|briefly unhealthy|Recovering|is unavailable/],
  ] as const) {
    test(`a version that ${what} reaches one cluster`, async () => {
      for (const { namespace, name } of clusters.filter((cluster) => cluster.namespace !== 'shop'))
        await kube.patch(appType, namespace, name, { metadata: { labels: { [upgradesByLabel]: 'shop' } } });
      const name = `to-${to}`;
      await create(
        upgradeType,
        { namespace: 'shop', name },
        { kind: 'App', to, selector, allowMajor: true, wellFor: '2s' },
      );
      const reported = await holds(upgradeType, 'shop', name, 'Blocked');
      assert.match(reported, /stops permanently at its first failure.* mail\/app30: /);
      assert.match(reported, report);
      assert.equal((await running(`script:${to}`)).length, 1);

      await kube.patch(appType, 'mail', 'app30', { spec: { image: 'script:1' } });
      const isHealthy = (app: KubeObject | undefined) => app && !clusterFact(app, '1').unwell;
      await until(
        'it is well again',
        async () => isHealthy(await kube.get(appType, 'mail', 'app30')),
        limitMs,
      );
      assert.equal((await statusOf(name))['state'], 'Stopped');
    });
  }

  /** Pauses the upgrade until the next wave is overdue, then resumes it. */
  async function pauseAndResume(name: string): Promise<void> {
    const edit = (patch: object) => kube.patch(upgradeType, 'shop', name, patch);
    const reported = async () =>
      (await kube.list(appType)).items.filter(({ spec }) => (spec as { image: string }).image === 'script:2');
    await edit({ spec: { paused: true } });
    await until('it is paused', async () => (await statusOf(name))['state'] === 'Paused', limitMs);
    const { length: count } = await reported();
    const runsIt = ({ status }: KubeObject) =>
      (status as { currentVersion?: string }).currentVersion === 'script:2';
    await until('those that have begun go on', async () => (await reported()).every(runsIt), limitMs);

    const overdueMs = Date.now() + 2500;
    await until(
      'it has a pass after that',
      async () => {
        // Nothing else triggers a reconcile while it is paused.
        await edit({ metadata: { annotations: { second: String(Math.floor(Date.now() / 1000)) } } });
        return (await decisions('local', `upgrade/shop/${name}`)).some(({ nowMs }) => nowMs > overdueMs);
      },
      limitMs,
    );
    assert.equal((await reported()).length, count);
    await edit({ spec: { paused: false } });
  }

  test('thirty clusters are forecast and upgraded in waves, despite a pause and a crash of Quorate', async () => {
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
      stdout: /--allow-major[\s\S]*No upgrade was started/,
    });
    const forecast = await quorate('upgrade', 'app', '--to', '2', '--allow-major', ...options);
    const sizes = [1, 2, 3, 4].map(
      (wave) => forecast.match(RegExp(`^Wave ${wave} .* 1 → 2 .* Healthy$`, 'gm'))?.length,
    );
    assert.deepEqual(sizes, [1, 2, 12, 15], forecast);

    await until('it has begun', async () => (await running('script:2')).length > 0, limitMs);
    await pauseAndResume('good');
    await until('the first wave is over', async () => (await running('script:2')).length > 1, limitMs);
    for (const name of ['worker-1', 'watcher', 'observer']) stack.process(name).kill('SIGKILL');
    const isOver = async () => ['Complete', 'Stopped'].includes((await statusOf('good'))['state'] ?? '');
    await until('it is over', isOver, limitMs);
    const { state, wave, upgraded } = await statusOf('good');
    const report = conditionOf(await upgrade('good'), 'Complete')?.message;
    assert.deepEqual([state, wave, upgraded], ['Complete', '4 of 4', '30 of 30'], report);
    assert.equal((await running('script:2')).length, 30);

    // According to the clusters' own records, none saw the new version before all earlier waves ran it.
    const ofApps = (await decisions()).filter(
      ({ spec }) => (spec as { image?: string } | null)?.image === 'script:2',
    );
    const order = clusters.map(({ namespace, name }) => `app/${namespace}/${name}`).sort();
    const firstMs = (key: string, reason?: string) =>
      ofApps.find((each) => each.key === key && (!reason || each.plan?.reason === reason))?.nowMs ??
      Number.NaN;
    for (const end of [1, 3, 15]) {
      const healthyMs = Math.max(...order.slice(0, end).map((key) => firstMs(key, 'Healthy')));
      assert.ok(
        order.slice(end).every((key) => firstMs(key) >= healthyMs + 1000),
        `after ${end}`,
      );
    }
  });
}
