import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { BackupJob } from '../../libs/members/backup/job.ts';
import { folderStore } from '../../libs/store/folder.ts';
import { abortAbandoned } from './abandoned.ts';

async function abortedOf(names: string[], job: Partial<BackupJob>): Promise<string[]> {
  let aborted: string[] = [];
  const abortUploads = async (_folder: string, isAbandoned: (name: string) => boolean) => {
    aborted = names.filter(isAbandoned);
  };
  const cluster = { kind: 'Shop', namespace: 'ns', name: 'db', uid: 'u' };
  await abortAbandoned(
    { cluster, ...job } as BackupJob,
    { ...folderStore(''), abortUploads },
    new AbortController().signal,
  );
  return aborted;
}

test('an attempt aborts the uploads of its earlier attempts and very old ones, and none of another Backup', async () => {
  const folders = [
    '20261217T030000-ab12-1',
    '20261101T030000-ffff-6',
    '20261217T030000-cd34-1',
    '20261217T050000-ab12-3',
  ];
  const names = folders.map((folder) => `shop/ns/db/u/${folder}/data`);
  assert.deepEqual(
    await abortedOf(names, { folder: 'shop/ns/db/u/20261217T040000-ab12-2' }),
    names.slice(0, 2),
  );
});

test('a backup that is one file aborts no upload of another name', async () => {
  const names = ['etcd', 'etcd_v7_2026-12-17-03:00:00', 'etcd2'];
  assert.deepEqual(await abortedOf(names, { folder: 'etcd', fileOf: 'etcd' }), ['etcd']);
  assert.deepEqual(await abortedOf(names, { folder: 'etcd', fileOf: 'etcd', isDated: true }), [names[1]]);
});
