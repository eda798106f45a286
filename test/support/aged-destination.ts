import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import type { BackupJob } from '../../libs/members/backup/job.ts';
import { isoSeconds, timeName } from '../../libs/members/backup/time-name.ts';
import type { LogPosition } from '../../libs/reconciler/backup.ts';
import { latestStretch } from '../../services/backup/archive/stretch.ts';
import { archiveLog } from '../../services/backup/archive-log.ts';
import { readCatalog } from '../../services/backup/catalog.ts';
import { deleteOld } from '../../services/backup/delete-old.ts';
import { findNewest } from '../../services/backup/find.ts';
import { followArchive } from '../../services/backup/follow-archive.ts';
import { readManifest, writeManifest } from '../../services/backup/manifests.ts';
import { findLog, verifyLog } from '../../services/backup/read-log.ts';
import { take } from '../../services/backup/take.ts';
import { memoryStore } from './memory-store.ts';

const home = 'shop/ns/orders/c';
const cluster = { kind: 'Shop', namespace: 'ns', name: 'orders', uid: 'c' };
const shared = { to: {}, isEncrypted: false, engine: 'shop', cluster };

/** By a segment's number: one every 10 s, and ten to a file. */
const timeOf = (number: number): number => Date.UTC(2020, 0) + number * 10_000;
const fileOf = (number: number): string => String(Math.floor(number / 10)).padStart(24, '0');
const folderOf = (number: number): string => `${home}/${timeName(timeOf(number))}-ab12-1`;

/** A destination with an archive, and backups spread evenly over it. Each operation checks its result, in this order. */
export async function agedDestination(segments: number, backups: number, isUnordered?: true) {
  const segment = (number: number) => ({
    untilMs: timeOf(number),
    file: fileOf(number),
    offset: number % 10,
  });
  const store = {
    ...memoryStore({ folder: `${home}/log/${timeName(timeOf(0))}-first`, count: segments, segment }),
    isUnordered,
  };
  const { signal } = new AbortController();
  const place = { store, cipher: undefined, signal };
  const jobAt = (number: number, keep: number): BackupJob => ({
    ...shared,
    hosts: ['orders-1'],
    folder: folderOf(number),
    keep,
  });
  function backUp(number: number, into = store) {
    const parts = [{ name: 'data', open: () => Readable.from([Buffer.from('rows')], { objectMode: false }) }];
    const copy = async () => ({ version: '1', from: 'orders-1', logFile: fileOf(number), parts });
    return take({
      ...place,
      store: into,
      job: jobAt(number, backups + 1),
      copying: { smallest: {}, copy },
      now: () => new Date(timeOf(number)),
      progress() {},
    });
  }
  const model = { ...memoryStore(), isUnordered };
  await backUp(0, model);
  const manifest = await readManifest(model, folderOf(0), signal);
  for (const { name } of await model.list(`${home}.chunks`, signal))
    await store.write(name, await model.read(name, signal), signal);
  const apart = Math.floor(segments / backups / 10) * 10;
  for (let number = 0; number < backups * apart; number += apart) {
    const [folder, at] = [folderOf(number), isoSeconds(timeOf(number))];
    await store.write(
      `${folder}/index-000001`,
      await model.read(`${folderOf(0)}/index-000001`, signal),
      signal,
    );
    await writeManifest(
      store,
      folder,
      { ...manifest, takenAt: at, endedAt: at, logFile: fileOf(number) },
      signal,
    );
  }
  const middle = Math.floor(backups / 2) * apart;
  const operations = {
    async backup(): Promise<undefined> {
      const { pitrSince, trouble, deleted } = await backUp(segments - 5);
      assert.deepEqual([pitrSince, trouble, deleted], [isoSeconds(timeOf(0)), undefined, []]);
    },
    /** Replays 1,000 segments. */
    async PITR(): Promise<undefined> {
      const [reading, at] = [{ ...place, job: jobAt(middle, 1) }, isoSeconds(timeOf(middle + 999))];
      const { from, sizeBytes } = await findLog(reading, at);
      assert.deepEqual([from, sizeBytes], [middle, 1000]);
      await verifyLog(reading, at);
    },
    async 'archiver start'(): Promise<undefined> {
      const ended = new AbortController();
      function follow(_host: string, last: LogPosition | undefined): never {
        ended.abort({ last });
        throw ended.signal.reason;
      }
      const job = { ...shared, host: 'orders-primary', life: 'first' };
      await assert.rejects(
        archiveLog({
          ...place,
          job,
          log: { follow },
          access: () => ({ signal }),
          signal: ended.signal,
          progress: {},
        }),
        { last: { file: fileOf(segments), offset: (segments % 10) + 1 } },
      );
    },
    async 'standby start'(): Promise<undefined> {
      const blocks = followArchive({ ...place, kind: 'Shop', cluster: 'ns/orders' }, segment(middle + 3));
      assert.deepEqual((await blocks.next()).value, { ...segment(middle), data: Buffer.from('x') });
      await blocks.return(undefined);
    },
    /** Deletes the oldest backup, and its part of the archive. */
    async retention(): Promise<undefined> {
      assert.deepEqual(await deleteOld({ ...place, job: jobAt(segments - 5, backups) }), {
        deleted: [folderOf(0)],
      });
      assert.equal((await latestStretch(place, home))?.first.number, apart);
    },
    async listing(): Promise<undefined> {
      assert.equal((await readCatalog(store, home, signal)).length, backups);
      assert.partialDeepStrictEqual(
        await findNewest({ ...shared, home: 'shop/ns/orders', replays: true }, store, signal),
        {
          folder: folderOf(segments - 5),
          at: new Date(timeOf(segments)).toISOString(),
        },
      );
    },
  };
  return { store, operations };
}
