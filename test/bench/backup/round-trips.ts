import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { endOfArchive, headerOf } from '../../../libs/members/backup/tar.ts';
import { withList } from '../../../libs/store/store.ts';
import { verifyBackup } from '../../../services/backup/read.ts';
import { take } from '../../../services/backup/take.ts';
import { memoryStore } from '../../support/memory-store.ts';

/** Whether a thread of this process compresses, or waits for a core to do so. */
const isComputing = (): boolean =>
  readdirSync('/proc/self/task').some(
    (id) => Number(id) !== process.pid && /\) [RD] /.test(readFileSync(`/proc/self/task/${id}/stat`, 'utf8')),
  );

/** A store that answers all open requests together, and only once the process has nothing else to do. */
function lockstepStore() {
  const inner = memoryStore();
  const waiting: (() => void)[] = [];
  let idleTicks = 0;
  function turn(): Promise<void> {
    idleTicks = 0;
    return new Promise((resolve) => waiting.push(resolve));
  }
  const store = withList({
    write: (...asked) => turn().then(() => inner.write(...asked)),
    read: (...asked) => turn().then(() => inner.read(...asked)),
    delete: (...asked) => turn().then(() => inner.delete(...asked)),
    async *scan(...asked) {
      for await (const page of inner.scan(...asked)) yield turn().then(() => page);
    },
  });
  async function roundsOf(work: Promise<unknown>): Promise<number> {
    let rounds = 0;
    const timer = setInterval(() => {
      idleTicks = isComputing() ? 0 : idleTicks + 1;
      if (idleTicks < 5 || waiting.length === 0) return;
      rounds++;
      for (const answer of waiting.splice(0)) answer();
    }, 10);
    await work.finally(() => clearInterval(timer));
    return rounds;
  }
  return { store, roundsOf };
}

/** Counts the round trips that must follow one another. Unlike a time, that does not depend on the machine's load. */
export async function countRoundTrips(log: (line: string) => void): Promise<void> {
  for (const mib of [64, 192]) {
    const { store, roundsOf } = lockstepStore();
    const table = randomBytes(mib << 20);
    const open = () =>
      Readable.from([headerOf('table', table.length), table, endOfArchive()], { objectMode: false });
    const copy = async () => ({
      version: '1',
      from: 'a',
      parts: [{ name: 'data.tar', isTar: true as const, open }],
    });
    for (let day = 1; day <= 7; day++) {
      for (let at = 0; at < table.length; at += 8192) table[at] = day;
      const job = {
        ...{ engine: 'shop', to: {}, isEncrypted: false, hosts: ['a'], keep: 7 },
        cluster: { kind: 'shop', namespace: 'bench', name: 'large', uid: 'uid' },
        folder: `shop/bench/large/uid/2026010${day}T000000-1`,
      };
      const place = { job, store, cipher: undefined, signal: new AbortController().signal };
      const backup = await roundsOf(
        take({ ...place, copying: { smallest: {}, copy }, now: () => new Date(), progress() {} }),
      );
      if (day === 1 || day === 7)
        log(
          `${mib} MiB, backup ${day}: ${backup} round trips, its download ${await roundsOf(verifyBackup(place))}`,
        );
    }
  }
}
