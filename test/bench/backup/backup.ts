import assert from 'node:assert/strict';
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BackupDestination } from '../../../libs/members/backup/spec.ts';
import { stores } from '../../contract/store-setup.ts';
import { type Cleanup, databases } from './databases.ts';
import { type Measured, podsIn, shell } from './measure.ts';

type Log = (line: string) => void;

/** Backup and restore beside each database's own tool. The restored server must have the same rows. */
export async function measureBackup(log: Log): Promise<void> {
  const { GIB = '1,10', LIFE = 'postgres,mysql' } = process.env;
  for (const engine of LIFE.split(','))
    for (const gib of GIB.split(',').map(Number)) {
      const cleanups: (() => unknown)[] = [];
      try {
        await measure(engine, gib, (cleanup) => void cleanups.push(cleanup), log);
      } finally {
        for (const cleanup of cleanups.reverse()) await cleanup();
      }
    }
}

async function placeOf(after: Cleanup): Promise<BackupDestination> {
  const { STORE, ENCRYPTED } = process.env;
  const encryption = ENCRYPTED && { encryption: { secret: 'key' } };
  if (STORE !== 's3') return { to: { claim: { name: 'backups' } }, ...encryption };
  const s3 = await stores['s3']?.();
  after(() => s3?.stop());
  const endpoint = s3?.server?.url;
  return { to: { s3: { bucket: 'backups', endpoint, forcePathStyle: true, secret: 's3' } }, ...encryption };
}

async function measure(engine: string, gib: number, after: Cleanup, log: Log): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-bench-backup-'));
  after(() => rm(dir, { recursive: true, force: true }));
  const database = await (databases[engine] ?? assert.fail(`LIFE: no ${engine}`))(after);
  await database.fill(gib);
  const place = await placeOf(after);
  const runPod = await podsIn(dir, place);
  const cluster = { kind: engine, namespace: 'bench', name: 'large', uid: 'uid' };
  const jobFor = (day: number) => ({
    ...{ engine, cluster, to: place.to, isEncrypted: place.encryption !== undefined },
    folder: `${engine}/bench/large/uid/2026010${day}T000000-1`,
  });
  const { host, isAlone } = database;
  const take = (day: number) =>
    runPod('take', { ...jobFor(day), hosts: [host], ...(isAlone && { isAlone }) });
  // Each step starts with nothing left to write.
  const settled = async (step: () => Promise<Measured>) => shell('sync').then(step);

  const native = await settled(() => database.backUpNatively(join(dir, 'native')));
  const nativeBytes = (await stat(join(dir, 'native/base.tar.zst'))).size;
  const unpacked = await settled(() => shell(`cd ${dir}/native; zstd -dc base.tar.zst | tar -x; sync -f .`));
  await rm(join(dir, 'native'), { recursive: true });
  const first = await settled(() => take(1));
  await database.change();
  const second = await settled(() => take(2));
  const fetch = async (day: number) => {
    await rm(join(dir, 'data/backup'), { recursive: true, force: true });
    return settled(() =>
      runPod('fetch', { ...jobFor(day), dataFolder: '/data', share: { index: 0, of: 1 } }),
    );
  };
  const [restored, restoredSecond] = [await fetch(1), await fetch(2)];

  const [firstBytes = 0, secondBytes = 0] = [first.result?.storedBytes, second.result?.storedBytes];
  const mib = (bytes = 0) => `${Math.round(bytes / 2 ** 20)} MiB`;
  const row = (title: string, { seconds, cpuSeconds, memoryMib }: Measured, base?: Measured, size = '') => {
    const ratio = base ? `${(seconds / base.seconds).toFixed(2)} x` : '';
    const used = cpuSeconds
      ? `${cpuSeconds.toFixed(1)} s CPU, ${Math.round(memoryMib ?? 0)} MiB of memory`
      : '';
    log(
      `  ${title.padEnd(28)}${`${seconds.toFixed(1)} s`.padEnd(9)}${ratio.padEnd(8)}${size.padEnd(20)}${used}`,
    );
  };
  log(`${engine}, ${mib(first.result?.sizeBytes)}`);
  row('native backup', native, undefined, mib(nativeBytes));
  row(
    'backup with verification',
    first,
    native,
    `${mib(firstBytes)}, ${(firstBytes / nativeBytes).toFixed(2)} x`,
  );
  row(
    'second, 1 % of rows changed',
    second,
    native,
    `${mib(secondBytes)}, ${((100 * secondBytes) / firstBytes).toFixed(1)} %`,
  );
  row('native unpacking', unpacked);
  row('restore of the first', restored, unpacked);
  row('restore of the second', restoredSecond, unpacked);

  const wanted = await database.digest();
  await database.restart(join(dir, 'data'));
  assert.equal(await database.digest(), wanted);
  log('  the restored server has the same rows');
}
