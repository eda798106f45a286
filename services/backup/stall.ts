import { readFileSync } from 'node:fs';
import { QuorateError } from '../../libs/errors/catalogue.ts';

/** Twice the store's idle timeout, whose error says more. The measurement itself reads a little. */
const forStore = { mostMinutes: 30, leastMib: 1 };

/** A database may compute for hours without a reply. Polls add up in that time. */
export const forDatabase = { mostMinutes: 12 * 60, leastMib: 128 };

/** What this process has read and written, on files and sockets. `undefined` if the kernel does not count it. */
export function ioBytes(): number | undefined {
  try {
    const counters = readFileSync('/proc/self/io', 'utf8').match(/(?<=^[rw]char: )\d+/gm);
    return counters?.reduce((sum, each) => sum + Number(each), 0) || undefined;
  } catch {
    return undefined;
  }
}

/** Rejects if the work stalls. It may take any time while it moves data. */
export function unlessStalled<Result>(
  work: Promise<Result>,
  measure: () => number | undefined = ioBytes,
  { mostMinutes, leastMib } = forStore,
): Promise<Result> {
  const { promise: stalled, reject } = Promise.withResolvers<never>();
  let [before, minutes] = [0, 0];
  const timer = setInterval(() => {
    const now = measure();
    if (now === undefined) return;
    if (now - before >= leastMib * 2 ** 20) [before, minutes] = [now, 0];
    else if (++minutes >= mostMinutes)
      reject(
        new QuorateError('RESTORE_STALLED', `less than ${leastMib} MiB of I/O in ${mostMinutes} minutes`),
      );
  }, 60_000);
  return Promise.race([work, stalled]).finally(() => clearInterval(timer));
}
