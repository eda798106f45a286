import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { origin } from '../../../members/testing/restored.ts';
import type { World } from '../../../members/world.ts';
import { appSpec } from '../resource.ts';
import { backupDriver } from './index.ts';
import { fileOf, pvcsInTheWay, restoreCommand } from './restore.ts';

test('spec.backup reports the fields that it requires', async () => {
  const backup = { to: { claim: { name: 'backups' } } };
  const [issue] = appSpec.safeParse({ image: 'a:1', load: ['load'], backup }).error?.issues ?? [];
  assert.deepEqual(issue?.path, ['backup']);
  assert.match(issue?.message ?? '', /^needs spec\.save and spec\.storage:/);
  await assert.rejects(backupDriver.copy(['a-0.a'], { signal: AbortSignal.abort() }), /has no spec\.save/);
});

test('the backup pod gets Secret references, never values', () => {
  const secret = { name: 'TOKEN', valueFrom: { secretKeyRef: { name: 'a', key: 'token' } } };
  const env = [{ name: 'PASSWORD', value: 'hunter2' }, secret];
  const { variables = [] } = backupDriver.programOf?.({ image: 'a:1', save: ['save'], pod: { env } }) ?? {};
  assert.deepEqual(variables.slice(1), [secret]);
  assert.doesNotMatch(JSON.stringify(variables), /hunter2/);
});

test('a restore is retried until it succeeds, and never overwrites later writes', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-app-'));
  t.after(() => rm(folder, { recursive: true, force: true }));
  await mkdir(join(folder, 'backup'));
  await writeFile(join(folder, 'backup', fileOf(1)), 'kept');
  const run = (load?: string[]) => {
    const [program = '', ...args] = restoreCommand(folder, 1, load);
    return spawnSync(program, args, { encoding: 'utf8' });
  };
  const load = ['sh', '-c', 'cat >backup'];
  assert.match(run().stdout, /spec\.load is missing/);
  assert.equal(run(['false']).status, 1);
  assert.equal(run(load).status, 0);
  await backupDriver.settle?.(folder);
  assert.equal(await readFile(join(folder, 'backup'), 'utf8'), 'kept');
  await writeFile(join(folder, 'backup'), 'newer');
  assert.ok(backupDriver.hasBegun?.(folder));
  assert.equal(run(load).status, 0);
  assert.equal(await readFile(join(folder, 'backup'), 'utf8'), 'newer');
});

test('a backup is never restored onto the PVC of a deleted App', () => {
  const claims = { ok: true, value: [{ name: 'web-0', ownerUid: 'before' }] };
  const world = { resource: { uid: 'now', origin }, facts: { claims } } as unknown as World;
  assert.match(pvcsInTheWay.decide(world)?.blocked?.action ?? '', /kubectl delete pvc web-0$/);
});
