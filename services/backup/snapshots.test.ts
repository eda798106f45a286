import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { BackupJob } from '../../libs/members/backup/job.ts';
import type { SnapshotReport } from '../../libs/members/backup/snapshots/protocol.ts';
import { folderStore } from '../../libs/store/folder.ts';
import { findNewest } from './find.ts';
import { manifestIfAny } from './manifests.ts';
import { assertSnapshots } from './snapshots.ts';
import { take } from './take.ts';

const { signal } = new AbortController();
const place = { to: { claim: { name: 'backups' } }, isEncrypted: false };
const folderOn = (day: number): string => `shop/ns/orders/c/202612${day}T030000-snapshot-ab12-1`;
const stored = { volume: 'data', name: 'one', sizeBytes: 7 } as const;
const report = (state: SnapshotReport['state'], uid = 'u'): SnapshotReport => ({
  state,
  snapshots: [{ ...stored, uid }],
});

function destination(t: TestContext) {
  const root = mkdtempSync(join(tmpdir(), 'quorate-snapshots-'));
  t.after(() => rmSync(root, { recursive: true }));
  const [store, calls] = [folderStore(root), [] as string[]];
  /** The worker answers with `reports` in turn. Each look at the clock takes six minutes. */
  function takeOn(day: number, reports = [report('cut'), report('kept')], end = async () => []) {
    const cluster = { kind: 'Shop', namespace: 'ns', name: 'orders', uid: 'c' };
    const job: BackupJob = {
      ...place,
      engine: 'shop',
      cluster,
      hosts: ['orders-1'],
      folder: folderOn(day),
      type: 'snapshot',
      keep: 1,
    };
    const begin = async () => ({
      version: '1',
      from: 'orders-1',
      end,
      close: async () => void calls.push('close'),
    });
    let minutes = 0;
    return take({
      ...{ job, store, signal, cipher: undefined, progress: () => undefined },
      now: () => new Date(Date.UTC(2026, 11, day, 3, 6 * minutes++)),
      copying: { smallest: {}, copy: () => assert.fail(), snapshots: { begin } },
      snapshotLink: {
        tell: ({ stage }) => calls.push(stage),
        read() {
          calls.push(String(reports[0]?.state));
          return reports.shift() ?? null;
        },
      },
    });
  }
  return { store, calls, takeOn };
}

test('the member is released at the cut, and the manifest waits until the snapshots are kept', async (t) => {
  const { store, calls, takeOn } = destination(t);
  assert.partialDeepStrictEqual(await takeOn(10, [report('cut'), report('cut'), report('kept')]), {
    sizeBytes: 7,
    snapshots: [stored],
  });
  assert.deepEqual(calls, ['cutting', 'cut', 'ended', 'close', 'cut', 'kept']);
  assert.equal((await manifestIfAny(store, folderOn(10), signal))?.format, 3);
});

test("a snapshot that uploads for an hour with a driver's error in its status is kept", async (t) => {
  const uploading = Array<SnapshotReport>(10).fill({ ...report('cut'), driverError: 'throttled' });
  const { snapshots } = await destination(t).takeOn(10, [...uploading, report('kept')]);
  assert.deepEqual(snapshots, [stored]);
});

for (const [title, cause, reports, end] of [
  ['the worker is gone', /not cut within 10 minutes/, []],
  ['the snapshot has an error', /no such class/, [{ ...report('pending'), error: 'no such class' }]],
  [
    'the driver keeps failing',
    /within 10 minutes. quota/,
    Array<SnapshotReport>(3).fill({ ...report('pending'), driverError: 'quota' }),
  ],
  ['the snapshot was made again', /VolumeSnapshot one was deleted/, [report('cut'), report('kept', 'later')]],
  ['the member has restarted', /restarted/, [report('cut')], () => Promise.reject(new Error('restarted'))],
] as const)
  test(`the member is released, and there is no backup, if ${title}`, async (t) => {
    const { store, calls, takeOn } = destination(t);
    await assert.rejects(takeOn(10, [...reports], end), cause);
    assert.ok(calls.includes('close'));
    assert.equal(await manifestIfAny(store, folderOn(10), signal), undefined);
    assert.deepEqual((await takeOn(20)).deleted, [folderOn(10)]);
  });

test('retention reports an expired backup twice, in case the first report is lost', async (t) => {
  const { takeOn } = destination(t);
  const reported: boolean[] = [];
  for (const day of [10, 11, 20, 21]) reported.push((await takeOn(day)).deleted.includes(folderOn(10)));
  assert.deepEqual(reported, [false, true, true, false]);
});

test('recovery finds the snapshots, and neither a standby nor a restore goes on without them', async (t) => {
  const { store, takeOn } = destination(t);
  await takeOn(10);
  const find = (replays: boolean) => findNewest({ ...place, home: 'shop/ns/orders', replays }, store, signal);
  assert.deepEqual(await find(true), {
    folder: folderOn(10),
    snapshots: [stored],
    needs: { version: '1', volumes: { data: { bytes: 7, archiveBytes: 0 } }, isEstimate: true },
  });
  await assert.rejects(find(false), /no standby can start/);
  await assertSnapshots({ ...place, folder: folderOn(10), snapshots: [stored] }, store, signal);
  await assert.rejects(
    assertSnapshots({ ...place, folder: folderOn(10) }, store, signal),
    /VolumeSnapshot one of namespace ns/,
  );
});
