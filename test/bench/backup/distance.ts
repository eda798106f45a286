import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cleanup, databases } from './databases.ts';
import { distantStore } from './distant-store.ts';
import { podsIn, shell } from './measure.ts';

/** Seven backups of one database to a near and a distant store, by turns. The restored server must have the same rows. */
export async function measureDistance(log: (line: string) => void): Promise<void> {
  const { GIB = '1', LIFE: engine = 'postgres' } = process.env;
  await using opened = new AsyncDisposableStack();
  const after: Cleanup = (cleanup) => opened.defer(async () => void (await cleanup()));
  const dir = await mkdtemp(join(tmpdir(), 'quorate-bench-distance-'));
  after(() => rm(dir, { recursive: true, force: true }));
  const database = await (databases[engine] ?? assert.fail(`LIFE: no ${engine}`))(after);
  await database.fill(Number(GIB));
  const { host, isAlone } = database;

  async function storeAt(latencyMs: number) {
    const { endpoint, counting, stop } = await distantStore(join(dir, `store-${latencyMs}`), latencyMs);
    after(stop);
    const to = { s3: { bucket: 'backups', region: 'here', endpoint, forcePathStyle: true, secret: 's3' } };
    const runPod = await podsIn(dir, { to });
    return async (command: 'take' | 'fetch', day: number, away?: Parameters<typeof counting>[1]) => {
      const job = {
        ...{ engine, to, isEncrypted: false, hosts: [host], ...(isAlone && { isAlone }) },
        ...{ dataFolder: '/data', share: { index: 0, of: 1 } },
        cluster: { kind: engine, namespace: 'bench', name: 'large', uid: 'uid' },
        folder: `${engine}/bench/large/uid/2026010${day}T000000-1`,
      };
      await rm(join(dir, 'data/backup'), { recursive: true, force: true });
      await shell('sync');
      return counting(() => runPod(command, job), away);
    };
  }
  const [near, far] = [await storeAt(0), await storeAt(50)];
  async function compare(title: string, command: 'take' | 'fetch', day: number): Promise<number> {
    // The distant one first, so that it pays for the checkpoint and the cold cache.
    const [{ seconds, cpuSeconds = 0, memoryMib = 0, requests }, base] = [
      await far(command, day),
      await near(command, day),
    ];
    log(
      `${title} ${day}: ${base.seconds.toFixed(1)} s, with 50 ms ${seconds.toFixed(1)} s, ${(seconds / base.seconds).toFixed(2)} x; ` +
        `${requests} requests; ${cpuSeconds.toFixed(1)} s CPU, ${Math.round(memoryMib)} MiB; load ${loadavg()[0]}`,
    );
    return requests;
  }
  let written = 0;
  for (let day = 1; day <= 7; day++) {
    if (day > 1) await database.change();
    written = await compare('backup', 'take', day);
  }
  await compare('restore', 'fetch', 1);
  const read = await compare('restore', 'fetch', 7);
  for (const [title, command, day, usual] of [
    ['backup', 'take', 8, written / 2],
    ['restore', 'fetch', 7, read],
  ] as const) {
    const { seconds, requests } = await far(command, day, { atRequest: Math.floor(0.9 * usual), ms: 20_000 });
    log(`${title} ${day}, with the store away for 20 s: ${seconds.toFixed(1)} s, ${requests} requests`);
  }
  const wanted = await database.digest();
  await database.restart(join(dir, 'data'));
  assert.equal(await database.digest(), wanted);
  log('the restored server has the same rows');
}
