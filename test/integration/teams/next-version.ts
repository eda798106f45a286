import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { channelLabel, heldByAnnotation } from '../../../libs/engine/channel.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { startService } from '../../service-process.ts';
import { until } from '../../wait.ts';
import { appType, type Fleet, limitMs } from './fleet.ts';

export function nextVersion({ environment, kube, bus, quorate, decisions }: Fleet): void {
  const choose = (name: string, channel: string | null) =>
    kube.patch(appType, 'shop', name, { metadata: { labels: { [channelLabel]: channel } } });
  const isHeldBy = (name: string, channel: string | undefined) =>
    until(
      `${name} is handed over`,
      async () =>
        (await kube.get(appType, 'shop', name))?.metadata.annotations?.[heldByAnnotation] === channel,
      limitMs,
    );

  /** Takes a pod away, and returns the releases whose records say that they have made it again. */
  async function whoHeals(name: string): Promise<string[]> {
    const pod = () => kube.get(resourceTypes.pod, 'shop', `${name}-0`);
    const { uid: lost = '' } = (await until(`${name} has a pod`, pod, limitMs)).metadata;
    const sinceMs = Date.now();
    await kube.delete(resourceTypes.pod, 'shop', `${name}-0`, { uid: lost });
    const healers = async () => {
      const all = [
        ...(await decisions('local', `app/shop/${name}`)),
        ...(await decisions('next', `app/shop/${name}`)),
      ];
      const making = all.filter(
        ({ nowMs, steps }) => nowMs >= sinceMs && steps.some(({ step }) => step === 'createPod'),
      );
      return making.length > 0 && [...new Set(making.map((decision) => decision.kube))];
    };
    return until(`${name} is healed`, healers, limitMs);
  }

  test('a second release looks after the one cluster of thirty that is chosen for it, and gives it back', async (t) => {
    await choose('app12', 'next');
    assert.deepEqual(await whoHeals('app12'), ['local'], 'nothing is handed to a release that is not there');
    const own = { ...environment, QUORATE_KUBE: 'next', QUORATE_CHANNEL: 'next' };
    for (const name of ['watcher', 'worker'])
      startService(t, [process.execPath, `services/${name}/main.ts`], own);
    await isHeldBy('app12', 'next');
    assert.deepEqual([await whoHeals('app12'), await whoHeals('app13')], [['next'], ['local']]);
    const observed = (await decisions('next')).filter(({ facts }) => facts !== null);
    assert.deepEqual(new Set(observed.map(({ key }) => key)), new Set(['app/shop/app12']));

    await choose('app12', null);
    await isHeldBy('app12', undefined);
    assert.deepEqual(await whoHeals('app12'), ['local']);
  });

  test('all passes are replayed, and one that another version has decided otherwise is shown', async () => {
    const all = ['replay', '--all', '--since', '7d'];
    assert.match(
      await quorate(...all, '--kube', 'next'),
      /^\d+ passes of \d+ resources replayed: \d+ equal/m,
    );

    const key = { engine: 'app', namespace: 'shop', name: 'app14' };
    const real = (await decisions('local', 'app/shop/app14')).findLast(
      ({ plan }) => plan?.reason === 'Healthy',
    );
    assert.ok(real?.plan);
    // About a resource that is no more, so that no status comes of it.
    const resource = { ...real.resource, uid: 'earlier' };
    const older = { ...real, id: randomUUID(), resource, engine: { name: 'app', version: 0 } };
    await bus.publishDecision('local', key, older.id, {
      ...older,
      plan: { ...real.plan, reason: 'Sleeping' },
    });
    await assert.rejects(quorate(...all), ({ code, stdout }: { code: number; stdout: string }) => {
      assert.match(
        stdout,
        /^1 pass of 1 resource, first of app\/shop\/app14:\n.*app 0 decided.*\n.*\n.*Sleeping/m,
      );
      assert.match(stdout, /^\d{3,} passes of 3\d resources replayed: \d+ equal, 1 different/m);
      assert.match(stdout, /What is kept begins at/);
      return code === 1;
    });
  });
}
