import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { isError } from '../../libs/errors/catalogue.ts';
import type { PartialJob, PartialTask, PartOutcome } from '../../libs/members/backup/partial/job.ts';
import type { BackupDriver, LogBlock } from '../../libs/reconciler/backup.ts';
import type { ClusterAccess, Drop } from '../../libs/reconciler/partial.ts';
import { runPartialTask } from '../../services/backup/partial.ts';
import { createRandom } from '../support/random.ts';

/** Runs the tasks of a partial restore between two local servers, as its pods do. */

type Asked = Omit<PartialJob['part'], 'id'> & Partial<Pick<PartialJob, 'as' | 'replace' | 'volume'>>;

export interface Restore {
  /** As in the names of what it sets aside. */
  suffix: string;
  run(task: PartialTask): Promise<PartOutcome | undefined>;
  /** Ends each attempt a little later than the one before, until one succeeds. */
  runInterrupted(task: PartialTask): Promise<PartOutcome | undefined>;
  /** Ends the attempt once it shows this activity. */
  interruptAt(activity: RegExp): Promise<void>;
}

const seed = Number(process.env['SEED'] ?? Date.now() % 1e6);
console.log(`Rerun with: SEED=${seed} npx node --test ${process.argv[1]}`);

export function restorer(
  driver: BackupDriver,
  live: ClusterAccess,
  scratch: ClusterAccess,
): (asked: Asked) => Restore {
  const random = createRandom(seed, 'interruptions');
  return ({ as, replace = false, volume, ...rest }) => {
    const part = { ...rest, id: randomBytes(8).toString('hex') };
    async function attempt(task: PartialTask, show: (activity: string, end: () => void) => void) {
      const pod = new AbortController();
      const { signal } = pod;
      const [own, from] = [live, scratch].map(({ hosts, access }) => ({
        hosts,
        access: { ...access, signal },
      }));
      try {
        const target = await (await driver.partial?.())?.open(own as ClusterAccess, part);
        if (!target) throw new Error('it has no partial restores');
        const job = { task, part, as, replace, volume };
        const running = runPartialTask({
          job,
          target,
          scratch: from,
          signal,
          show: (activity) => show(activity, () => pod.abort()),
        });
        return { outcome: await running };
      } catch (error) {
        if (signal.aborted) return undefined;
        throw error;
      } finally {
        pod.abort();
      }
    }
    return {
      suffix: part.id.slice(0, 8),
      run: async (task) => (await attempt(task, () => undefined))?.outcome,
      interruptAt: async (wanted) =>
        void (await attempt('copy', (activity, end) => wanted.test(activity) && end())),
      async runInterrupted(task) {
        for (let delayMs = 0, count = 0; ; delayMs += 2 + random.below(8 + count), count++) {
          const ended = await attempt(task, (activity, end) => {
            if (/^(giving|bringing)/.test(activity)) void sleep(delayMs).then(end);
          }).catch((error: unknown) =>
            isError(error, 'PARTIAL_RESTORE_BUSY') ? undefined : Promise.reject(error),
          );
          if (ended) return ended.outcome;
        }
      },
    };
  };
}

/** Archives the log while `act` runs, and lists its drops. The blocks are cut at odd places, as segments are. */
export async function dropsDuring(
  driver: BackupDriver,
  servers: ClusterAccess,
  act: () => Promise<unknown>,
): Promise<Drop[]> {
  const done = new AbortController();
  const access = { ...servers.access, signal: done.signal };
  const blocks: LogBlock[] = [];
  let [acting, endedMs]: [Promise<unknown> | undefined, number] = [undefined, Number.POSITIVE_INFINITY];
  try {
    for await (const block of driver.log?.follow(servers.hosts[0] ?? '', undefined, access) ?? []) {
      blocks.push({ ...block, data: Buffer.from(block.data) });
      acting ??= act().finally(() => {
        endedMs = Date.now();
      });
      acting.catch(() => undefined);
      if ((block.untilMs ?? 0) > endedMs) break;
    }
    await acting;
    async function* cut(): AsyncGenerator<LogBlock> {
      for (const { file, offset, data } of blocks) {
        // Each block of MongoDB is a file of its own.
        const size = blocks.every((each) => each.offset === 0) ? data.length : 5003;
        for (let at = 0; at < data.length; at += size)
          yield { file, offset: offset + at, data: data.subarray(at, at + size) };
      }
    }
    return (await (await driver.partial?.())?.drops(cut(), { ...servers, access })) ?? [];
  } finally {
    done.abort();
  }
}

export const dropTexts = (drops: Drop[]): string[] =>
  drops.map(({ action, database, table }) => [action, database, table ?? []].flat().join(' '));
