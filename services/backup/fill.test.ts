import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import type { BackupDriver, StoredFile } from '../../libs/reconciler/backup.ts';
import { folderStore } from '../../libs/store/folder.ts';
import { fill } from './fill.ts';
import { take } from './take.ts';

/** A backup of two files, of which the first is a quarter. `use` stands for the database that is given them. */
async function backUp(t: TestContext, use: (parts: StoredFile[]) => Promise<void>) {
  const home = await mkdtemp(join(tmpdir(), 'quorate-fill-'));
  t.after(() => rm(home, { recursive: true }));
  const parts = Object.entries({ first: 'a', second: 'bcd' }).map(([name, content]) => ({
    name,
    open: () => Readable.from([Buffer.from(content)], { objectMode: false }),
  }));
  const copying: BackupDriver = {
    smallest: {},
    copy: async () => ({ version: '1.0.0', from: 'orders-1', parts }),
    fill: (_hosts, kept) => use(kept),
  };
  const job = {
    to: { claim: { name: 'backups' } },
    isEncrypted: false,
    folder: 'shop/ns/orders/c/1',
    engine: 'shop',
    cluster: { kind: 'Shop', namespace: 'ns', name: 'orders', uid: 'c' },
    hosts: ['orders-1'],
  };
  const place = { job, store: folderStore(home), cipher: undefined, password: undefined, signal: t.signal };
  await take({ ...place, copying, now: () => new Date(), progress: () => undefined });
  const told: string[] = [];
  const progress = ({ stage, percent }: { stage: string; percent: number }) => {
    if (told.at(-1) !== `${stage} ${percent}`) told.push(`${stage} ${percent}`);
  };
  return { told, home, fill: () => fill({ ...place, progress }, copying, place) };
}

const read = (part: StoredFile | undefined) => part?.read(async (content) => void (await text(content)));

test('it reports progress, and counts a resent file once', async (t) => {
  const { told, fill } = await backUp(t, async ([first, second]) => {
    for (const part of [first, first, second]) await read(part);
  });
  await fill();
  assert.deepEqual(told, [
    ...['checking 0', 'checking 25', 'checking 100'],
    ...['sending 0', 'sending 25', 'sending 0', 'sending 25', 'sending 100', 'finishing 100'],
  ]);
});

test('nothing of a damaged backup gets to the members', async (t) => {
  const { home, fill } = await backUp(t, () => assert.fail('they were given it'));
  await writeFile(globSync(join(home, '**/*.zst')).at(-1) ?? '', 'bcx');
  await assert.rejects(fill(), { code: 'BACKUP_DAMAGED' });
});
