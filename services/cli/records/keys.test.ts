import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { engines } from '../../../libs/engines/index.ts';
import { writeRecording } from '../../../libs/inspect/records/file.ts';
import { formatKey } from '../../../libs/kube/key.ts';
import type { Engine } from '../../../libs/reconciler/contract.ts';
import { toyEngine } from '../../../test/pipeline/engine/engine.ts';
import { recordedKey } from './keys.ts';

test('a bare name is the one cluster of that name that is recorded, whichever engine it is of', async (t) => {
  engines.push(toyEngine as Engine);
  const dir = await mkdtemp(join(tmpdir(), 'quorate-keys-'));
  t.after(() => rm(dir, { recursive: true }));
  const from = join(dir, 'recording');
  const keys = ['etcd/default/shop', 'toy/default/shop', 'toy/default/load', 'toy/far/db'];
  await writeRecording(
    from,
    { kube: 'local', keys, since: null, until: new Date().toISOString(), keptSince: null },
    [],
  );
  const meant = async (text: string) => {
    const key = await recordedKey(text, { namespace: 'default', from, dir });
    return key && formatKey(key);
  };

  assert.equal(await meant('load'), 'toy/default/load');
  assert.equal(await meant('etcd/load'), 'etcd/default/load');
  assert.equal(await meant('etcd/other/load'), 'etcd/other/load');
  assert.equal(await meant('etcd//load'), undefined);
  await assert.rejects(meant('shop'), /there are etcd\/default\/shop, toy\/default\/shop/);
  await assert.rejects(meant('none'), /namespace default has none named none/);
  await assert.rejects(meant('db'), /has none named db. The recording has toy\/far\/db/);
  assert.equal((await recordedKey('db', { from, dir }))?.namespace, 'far');
});
