import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { retryAnnotation } from '../../libs/reconciler/attempts.ts';
import type { Condition } from '../../libs/reconciler/contract.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { programsNeeded } from '../../services/cli/toolchain/programs.ts';
import { until } from '../support/wait.ts';
import { configMapType, toy, toyType } from './engine/resource.ts';
import { startStand } from './stand.ts';

/** One worker, which is restarted whenever a cluster's work ends it. */

const dir = await mkdtemp(join(tmpdir(), 'quorate-fatal-'));
const programs = await ensurePrograms(programsNeeded({ kube: false, nats: false, redis: false }), () => {});
const stand = await startStand({ dir, programs, report: () => {} });
after(async () => {
  await stand.stop();
  await rm(dir, { recursive: true, force: true });
});
const deathsPath = join(dir, 'deaths');
await stand.startWorkers(1, () => ({ FATAL_TOYS: deathsPath, QUORATE_LOCK_MS: '1500' }));

const limitMs = 120_000;
const ask = (name: string, value: string) => stand.kube.apply(toyType, toy('default', name, { value }));

const deathsBy = async (name: string): Promise<number> =>
  (await readFile(deathsPath, 'utf8')).split('\n').filter((line) => line === name).length;

const blocked = (name: string, reason: string): Promise<Condition> =>
  until(
    `${name} has the reason ${reason}`,
    async () => {
      const { conditions = [] } = Object((await stand.kube.get(toyType, 'default', name))?.['status']);
      return (conditions as Condition[]).find((each) => each.type === 'Blocked' && each.reason === reason);
    },
    limitMs,
  );

const holds = (name: string, value: string) =>
  until(
    `${name} holds ${value}`,
    async () => Object((await stand.kube.get(configMapType, 'default', name))?.['data']).value === value,
    limitMs,
  );

test('a step that ends its worker is held back, while the step beside it and other plans go on', async () => {
  await Promise.all([ask('guilty', 'fatal step'), ask('beside', 'slow')]);
  const { message } = await blocked('guilty', 'WorkerCrashed');
  assert.match(message, /died \d times in a row during the step writeConfigMap on guilty/);
  assert.ok(message.includes(retryAnnotation));
  await holds('beside', 'slow');
  await ask('guilty', 'harmless');
  await holds('guilty', 'harmless');
  await blocked('guilty', 'NotBlocked');
  assert.ok((await deathsBy('guilty')) >= 3);
});

test('so is an observation', async () => {
  // Its restarts have become slow by now.
  await stand.startWorkers(1, () => ({ FATAL_TOYS: deathsPath, QUORATE_LOCK_MS: '1500' }));
  await ask('unseen', 'fatal observation');
  assert.match((await blocked('unseen', 'WorkerCrashed')).message, /during the observation/);
  await ask('later', 'first');
  await holds('later', 'first');
});
