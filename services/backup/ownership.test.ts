import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { backupJob } from '../../libs/controllers/backup/job.ts';
import type { BackupSpec } from '../../libs/members/backup/backup-resource.ts';
import type { BackupJob, Upkeep } from '../../libs/members/backup/job.ts';
import { folderStore } from '../../libs/store/folder.ts';
import { take } from './take.ts';

/** Whose backups a backup deletes. In each test, every destination leads to one folder. */

const cluster = { kind: 'Shop', namespace: 'ns', name: 'orders', uid: 'c' };
const home = 'shop/ns/orders/c';
const s3 = { bucket: 'backups', prefix: 'prod' };
const alias = { s3: { ...s3, prefix: 'prod/' } };
const streamOf = (content: string): Readable => Readable.from([content], { objectMode: false });

function destination(t: TestContext) {
  const root = mkdtempSync(join(tmpdir(), 'quorate-ownership-'));
  t.after(() => rmSync(root, { recursive: true }));
  const [store, { signal }] = [folderStore(root), t];
  const names = async (below: string): Promise<string[]> =>
    (await store.list(below, signal)).map(({ name }) => name).sort();
  function run(day: number, job: BackupJob, content = 'data'): Promise<unknown> {
    const parts = [{ name: 'data', open: () => streamOf(content) }];
    const copy = async () => ({ version: '1', from: 'orders-1', revision: '1', logFile: `f${day}`, parts });
    return take({
      ...{ job, store, signal, copying: { smallest: {}, copy }, cipher: undefined, password: undefined },
      now: () => new Date(`2026-12-${day}T03:00:00Z`),
      progress() {},
    });
  }
  const days = async (pattern = /202612(\d\d)T.*manifest/): Promise<number[]> =>
    (await names('')).flatMap((name) => pattern.exec(name)?.[1] ?? []).map(Number);
  return { store, names, run, days };
}

function jobOn(day: number, spec: Partial<BackupSpec>, upkeep: Upkeep = { keep: 3 }): BackupJob {
  const fact = { ...cluster, engine: 'shop', hosts: ['orders-1'], place: { to: { s3 } }, upkeep };
  const source = { to: spec.to ?? { s3 }, folder: `${home}/202612${day}T030000-1`, isEncrypted: false };
  return backupJob({ cluster, ...spec }, fact, source, cluster);
}

const spellings = { prefix: 'prod/', secret: 'other', region: 'us-east-1', endpoint: 'http://127.0.0.1' };
const manual: [string, BackupJob][] = [
  ...Object.entries(spellings).map(([field, value]): [string, BackupJob] => [
    `with another ${field}`,
    jobOn(20, { keep: '1d', to: { s3: { ...s3, [field]: value } } }),
  ]),
  ['while the schedule is off', jobOn(20, { keep: 1 }, {})],
];

for (const [how, job] of manual)
  test(`a Backup ${how} deletes none of the schedule's backups or archive`, async (t) => {
    const { store, names, run, days } = destination(t);
    for (const [index, day] of [10, 11, 20].entries()) {
      const segment = `00000000${index + 1}_202612${day}T030000_f${day}_0_1_${'0'.repeat(64)}`;
      await store.write(`${home}/log/20261210T020000-first/${segment}`, streamOf('x'), t.signal);
    }
    await run(10, { ...jobOn(10, { keep: 3 }), owner: undefined });
    await run(11, jobOn(11, { keep: 3 }));
    await run(20, job);
    assert.deepEqual([await days(), (await names(`${home}/log`)).length], [[10, 11, 20], 3]);
  });

test('the schedule expires backups without an owner, and a manual one only by its own keep', async (t) => {
  const { run, days } = destination(t);
  await run(10, { ...jobOn(10, { keep: 3 }), owner: undefined });
  await run(11, jobOn(11, { keep: '365d', to: alias }));
  await run(13, jobOn(13, { keep: '1d', to: alias }));
  assert.deepEqual(await days(), [10, 11, 13]);
  await run(15, jobOn(15, { keep: 1 }, { keep: 1 }));
  assert.deepEqual(await days(), [11, 15]);
});

test('where no schedule writes, the newest keep applies to all manual backups', async (t) => {
  const { run, days } = destination(t);
  for (const day of [10, 11, 12]) await run(day, jobOn(day, { keep: day === 12 ? 2 : 7 }, {}));
  assert.deepEqual(await days(), [11, 12]);
});

const file = { ...jobOn(10, {}), folder: 'etcd/x', fileOf: 'etcd' };

test('periodic files with one path expire only by the resource that wrote them', async (t) => {
  const { run, days, names } = destination(t);
  const by = (uid: string, day: number): BackupJob => ({
    ...{ ...file, isDated: true, keep: 1 },
    writer: { uid, createdAtMs: Date.parse(`2026-12-${day}`) },
  });
  const left = (): Promise<number[]> => days(/^etcd\/x_v1_2026-12-(\d\d)/);
  for (const day of [10, 11]) await run(day, { ...file, isDated: true });
  await run(12, by('first', 11));
  assert.deepEqual(await left(), [10, 12]);
  for (const day of [13, 14]) await run(day, by('second', 10));
  assert.deepEqual(await left(), [10, 12, 14]);
  assert.equal((await names('etcd/.quorate')).length, 2);
});

test('an empty snapshot does not replace the file at its path', async (t) => {
  const { store, run } = destination(t);
  await run(10, file);
  await assert.rejects(run(11, file, ''), { code: 'BACKUP_DAMAGED' });
  assert.equal(await text(await store.read(file.folder, t.signal)), 'data');
});
