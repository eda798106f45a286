import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cp, rename, symlink, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { planner } from '../../../libs/engines/app/planner.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { channelLabel, heldByAnnotation } from '../../../libs/reconciler/channel.ts';
import { startService } from '../../support/service-process.ts';
import { until } from '../../support/wait.ts';
import { appType, clusters, conditionOf, type Fleet, limitMs } from './fleet.ts';

/** The next version's only change: another word for a healthy App, in the plan and the status. */
const nextPlanner = `
import { planner as present } from './present-planner.ts';

export const planner = {
  ...present,
  version: present.version + 1,
  plan(...given) {
    const plan = present.plan(...given);
    if (plan.reason !== 'Healthy') return plan;
    const conditions = plan.status.conditions.map((each) => (each.type === 'Available' ? { ...each, reason: 'Thriving' } : each));
    return { ...plan, reason: 'Thriving', status: { ...plan.status, conditions } };
  },
};`;

async function writeNextVersion(folder: string): Promise<void> {
  for (const part of ['libs', 'services', 'package.json'])
    await cp(part, join(folder, part), { recursive: true });
  await symlink(resolve('node_modules'), join(folder, 'node_modules'));
  const app = join(folder, 'libs/engines/app');
  await rename(join(app, 'planner.ts'), join(app, 'present-planner.ts'));
  await writeFile(join(app, 'planner.ts'), nextPlanner);
}

export function nextVersion({ dir, environment, kube, quorate, decisions }: Fleet): void {
  const next = join(dir, 'next-version');
  const choose = (name: string, channel: string | null) =>
    kube.patch(appType, 'shop', name, { metadata: { labels: { [channelLabel]: channel } } });
  const isHeldBy = (name: string, channel: string | undefined) =>
    until(
      `${name} is handed over`,
      async () =>
        (await kube.get(appType, 'shop', name))?.metadata.annotations?.[heldByAnnotation] === channel,
      limitMs,
    );

  /** Deletes a pod, and returns the releases whose records show that they recreated it. */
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

  const reasonOf = async (name: string) =>
    conditionOf(await kube.get(appType, 'shop', name), 'Available')?.reason;
  const says = (name: string, reason: string) =>
    until(`${name} is ${reason}`, async () => (await reasonOf(name)) === reason, limitMs);

  /** Waits until the pod runs. The result changes with every restart. */
  const runOf = (name: string) =>
    until(
      `${name} runs`,
      async () => {
        const pod = await kube.get(resourceTypes.pod, 'shop', `${name}-0`);
        const { containerStatuses: [container] = [] } = (pod?.['status'] ?? {}) as {
          containerStatuses?: { ready: boolean; restartCount: number }[];
        };
        if (pod?.metadata.deletionTimestamp) return false;
        return container?.ready && [pod?.metadata.uid, container.restartCount];
      },
      limitMs,
    );

  test('another version manages one selected cluster of thirty, and hands it back', async (t) => {
    await writeNextVersion(next);
    await choose('app12', 'next');
    assert.deepEqual(await whoHeals('app12'), ['local'], 'nothing is handed to a release that is not there');
    const before = await runOf('app12');
    const own = { ...environment, QUORATE_KUBE: 'next', QUORATE_CHANNEL: 'next' };
    startService(t, [process.execPath, join(next, 'services/operator/main.ts')], own);
    await isHeldBy('app12', 'next');
    await says('app12', 'Thriving');
    assert.deepEqual(await runOf('app12'), before);
    assert.deepEqual([await whoHeals('app12'), await whoHeals('app13')], [['next'], ['local']]);

    const decided = [...(await decisions('local')), ...(await decisions('next'))].filter(
      ({ facts, engine }) =>
        facts !== null && engine.name === 'app' && engine.version === planner.version + 1,
    );
    assert.deepEqual(new Set(decided.map(({ key }) => key)), new Set(['app/shop/app12']));
    for (const { name } of clusters.filter((each) => each.namespace === 'shop' && each.name !== 'app12'))
      assert.notEqual(await reasonOf(name), 'Thriving', name);

    const healed = await runOf('app12');
    await says('app12', 'Thriving');
    await choose('app12', null);
    await isHeldBy('app12', undefined);
    await says('app12', 'Serving');
    assert.deepEqual(await runOf('app12'), healed);
    assert.deepEqual(await whoHeals('app12'), ['local']);
  });

  test('that version replays all reconciles, and shows those it would decide differently', async () => {
    const all = ['replay', '--all', '--since', '7d'];
    assert.match(await quorate(...all), /^\d{3,} reconciles of 3\d resources replayed: \d+ equal/m);

    const run = promisify(execFile)(process.execPath, [join(next, 'services/cli/main.ts'), ...all], {
      env: environment,
    });
    await assert.rejects(run, ({ code, stdout }: { code: number; stdout: string }) => {
      const versions = `recorded by version ${planner.version} of the app planner, replayed by version ${planner.version + 1}`;
      assert.match(
        stdout,
        RegExp(
          `^\\d+ reconciles of 30 resources, first of app/.*:\\n.*${versions}\\n.*\\n.*Healthy.*\\n.*Thriving`,
          'm',
        ),
      );
      assert.match(stdout, /^\d{3,} reconciles of 3\d resources replayed: \d+ equal, \d+ different/m);
      // Each kind of difference is shown with its first reconcile.
      const differing = [...stdout.matchAll(/(\w+) +different: recorded by version/g)].map(
        ([, situation]) => situation,
      );
      assert.deepEqual(new Set(differing), new Set(['Healthy']));
      assert.match(stdout, /The retained history starts at/);
      return code === 1;
    });
  });
}
