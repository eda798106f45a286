import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, test } from 'node:test';
import { generateX25519Identity } from 'age-encryption';
import { isError, QuorateError } from '../../libs/errors/catalogue.ts';
import type { Manifest } from '../../libs/members/backup/manifest.ts';
import type { LogArchiving, LogBlock, LogPosition } from '../../libs/reconciler/backup.ts';
import { folderStore } from '../../libs/store/folder.ts';
import type { Store } from '../../libs/store/store.ts';
import { archiveLog } from './archive-log.ts';
import { cipherOf } from './cipher.ts';
import { findForRecovery } from './find.ts';
import { readManifest } from './manifests.ts';
import { fetchLog, findLog } from './read-log.ts';
import { restoreNeeds } from './room.ts';

const folder = await mkdtemp(join(tmpdir(), 'quorate-log-'));
after(() => rm(folder, { recursive: true, force: true }));

const { signal } = new AbortController();
const cluster = { kind: 'Shop', namespace: 'ns', name: 'orders', uid: 'c' };
const home = 'shop/ns/orders/c';
const place = { to: { claim: { name: 'backups' } }, isEncrypted: true };
const secret = { key: await generateX25519Identity() };
const cipher = cipherOf(() => secret);

const begunMs = Date.now();
let confirmations = 0;

/**
 * Keeps a log that says these blocks, as `file offset text`, until there are no more. With each `!`, all was confirmed that was
 * written within ten seconds more. Answers from where the log was followed.
 */
async function keep(store: Store, life: string, ...blocks: string[]): Promise<(LogPosition | undefined)[]> {
  const asked: (LogPosition | undefined)[] = [];
  const ended = new AbortController();
  const log: LogArchiving = {
    async *follow(_host, last) {
      asked.push(last);
      for (let block = blocks.shift(); block; block = blocks.shift()) {
        if (block === 'deleted') throw new QuorateError('LOG_INTERRUPTED', 'it was deleted');
        if (block === 'lost') throw new Error('the connection is lost');
        const [file = '', offset, text = ''] = block.split(' ');
        const untilMs = text.endsWith('!') ? { untilMs: begunMs + ++confirmations * 10_000 } : {};
        yield { file, offset: Number(offset), data: Buffer.from(text), ...untilMs } satisfies LogBlock;
      }
      ended.abort();
      ended.signal.throwIfAborted();
    },
  };
  const job = { ...place, engine: 'shop', cluster, host: 'orders-primary', life };
  const access = () => ({ signal: ended.signal });
  const keeping = archiveLog({ job, log, store, cipher, access, signal: ended.signal, progress: {} });
  await assert.rejects(keeping, { name: 'AbortError' });
  return asked;
}

async function backUp(store: Store, logFile: string, sizeBytes = 0): Promise<void> {
  const takenAt = new Date().toISOString();
  const manifest: Manifest = {
    format: 1,
    cluster,
    version: '1',
    takenAt,
    endedAt: takenAt,
    isEncrypted: true,
    logFile,
    parts: [{ name: 'data', sizeBytes, sha256: '' }],
  };
  const text = Readable.from([JSON.stringify(manifest)], { objectMode: false });
  await store.write(`${home}/backup/manifest.json`, text, signal);
}

/** What a member finds that is to be as it was then, in seconds after the beginning. */
async function fetched(store: Store, seconds: number, ...files: string[]): Promise<string[]> {
  const dataFolder = join(folder, `member-${seconds}`);
  const job = {
    ...place,
    folder: `${home}/backup`,
    engine: 'shop',
    dataFolder,
    share: { index: 0, of: 1 },
  };
  await fetchLog({ job, store, cipher, signal }, new Date(begunMs + seconds * 1000).toISOString());
  return files.map((file) => readFileSync(join(dataFolder, 'backup/log', file), 'utf8'));
}

test('the archive is complete up to the target time, despite lost servers and pods', async () => {
  const store = folderStore(join(folder, 'whole'));
  const asked = await keep(store, 'first', 'a 0 one!', 'a 4 two', 'lost', 'a 4 two', 'b 0 three!');
  assert.deepEqual(asked, [undefined, { file: 'a', offset: 4 }]);
  assert.deepEqual(await keep(store, 'first', 'b 6 four!'), [{ file: 'b', offset: 6 }]);
  await backUp(store, 'a');
  assert.deepEqual(await fetched(store, 15, 'a', 'b'), ['one!two', 'three!']);
  assert.deepEqual(await fetched(store, 25, 'a', 'b'), ['one!two', 'three!four!']);
  const tooLate = fetched(store, 1_000_000);
  await assert.rejects(tooLate, (error) => isError(error, 'LOG_MISSING'));
});

test('a restore needs room for a dump twice, and for the archive', async () => {
  const store = folderStore(join(folder, 'large'));
  await keep(store, 'first', 'a 0 one!');
  await backUp(store, 'a', 100);
  const job = { ...place, folder: `${home}/backup` };
  const log = await findLog({ job, store, cipher, signal }, new Date().toISOString());
  assert.deepEqual(await restoreNeeds({}, await readManifest(store, job.folder, signal), log.sizeBytes), {
    version: '1',
    volumes: { data: { bytes: 200, archiveBytes: 4 } },
  });
});

test('a recovery notices that the archive still grows', async () => {
  const store = folderStore(join(folder, 'growing'));
  await backUp(store, 'a');
  // The archive must end after the backup, however long the earlier tests took.
  confirmations += Math.ceil((Date.now() - begunMs) / 10_000);
  await keep(store, 'first', 'a 0 one!');
  const job = { ...place, home: 'shop/ns/orders', replays: true };
  const find = (pause: () => Promise<unknown>) => findForRecovery(job, store, signal, pause);
  assert.equal((await find(async () => undefined)).isGrowing, undefined);
  assert.equal((await find(() => keep(store, 'first', 'a 4 two!'))).isGrowing, true);
});

test('a restore learns that retention would delete most of an old backup', async () => {
  const store = folderStore(join(folder, 'aged'));
  await backUp(store, 'a');
  const stored = await readManifest(store, `${home}/backup`, signal);
  const [takenAt, dayMs] = [new Date(Date.now() - 4 * 86_400_000).toISOString(), 86_400_000];
  const wouldExpire = async (retentionMs: number | null | undefined, kind = 'Kafka') =>
    (await restoreNeeds({}, { ...stored, takenAt, retentionMs, cluster: { ...cluster, kind } })).wouldExpire;
  assert.equal(await wouldExpire(7 * dayMs), true);
  assert.equal(await wouldExpire(9 * dayMs), undefined);
  assert.equal(await wouldExpire(null), undefined);
  assert.equal(await wouldExpire(undefined), true, 'an earlier release did not record it');
  assert.equal(await wouldExpire(undefined, 'Shop'), undefined);
});

test('archiving does not resume across a gap or another incarnation', async () => {
  const store = folderStore(join(folder, 'gap'));
  const earlier = `${home}/log/20200101T000000-first/000000001_20200101T000010_a_0_4_${'0'.repeat(64)}`;
  await store.write(earlier, Readable.from(['one!'], { objectMode: false }), signal);
  assert.deepEqual(await keep(store, 'second', 'a 0 other!'), [undefined]);
  assert.deepEqual(await keep(store, 'second', 'deleted', 'c 0 five!'), [
    { file: 'a', offset: 6 },
    undefined,
  ]);
  assert.deepEqual(await keep(store, 'first', 'c 5 six!'), [undefined]);
});

test('the archive goes on across a rotation, and begins anew if the old key is dropped at once', async () => {
  const store = folderStore(join(folder, 'rotated'));
  await keep(store, 'first', 'a 0 one!');
  await backUp(store, 'a');
  secret.key = `${await generateX25519Identity()}\n${secret.key}`;
  assert.equal((await keep(store, 'first', 'a 4 two!')).length, 1);
  assert.deepEqual(await fetched(store, confirmations * 10 - 5, 'a'), ['one!two!']);
  secret.key = await generateX25519Identity();
  assert.deepEqual(await keep(store, 'first', 'a 8 three!', 'b 0 four!'), [
    { file: 'a', offset: 8 },
    undefined,
  ]);
});
