import { setTimeout as sleep } from 'node:timers/promises';
import { type Connection, lanes, type Receipt } from './driver.ts';

/** The loop of one client: it writes, reads what others wrote, and deletes. */

export interface Written extends Receipt {
  value: string;
  atMs: number;
  /** It is the deletion of this value that was acknowledged. */
  isDeletion?: true;
}

export type Report = { writer: string } & (Written | { error: string } | { missed: Written });

export interface Habits {
  /** It opens a new connection after so long. */
  connectionMs: number;
  /** After errors it keeps an intact connection for so long, as a pool does. */
  patienceMs: number;
}

export interface Writing {
  connected(work: (connection: Connection) => Promise<void>): Promise<void>;
  report(report: Report): void;
  /** The last acknowledged writes of all writers. */
  recent: Written[];
  isPaused: boolean;
}

export const textOf = (error: unknown): string => String(error).replace(/\s+/g, ' ').slice(0, 200);

const pauseMs = 500;
/** A Service may lead to the former primary for so long after a switchover. */
const visibleAfterMs = 3000;

/** It stays in a lane until a write succeeds there, so that one shard that is down stops it. */
export async function keepWriting(
  writer: string,
  { connectionMs, patienceMs }: Habits,
  writing: Writing,
): Promise<never> {
  const { connected, report, recent } = writing;
  let [lane, count] = [0, 0];
  /** They are checked only once they are deleted, because a deletion that fails may still have happened. */
  const doomed: Written[] = [];

  async function insert(connection: Connection, to: number, key?: string): Promise<Written | undefined> {
    const value = `${writer}-${count++}`;
    const receipt = await connection.write({ lane: to, key: key ?? value, value });
    return receipt && { ...receipt, value, atMs: Date.now() };
  }

  async function write(connection: Connection, to: number, key?: string): Promise<void> {
    const written = await insert(connection, to, key);
    if (!written) return;
    report({ writer, ...written });
    if (recent.push(written) > 50) recent.shift();
  }

  async function read({ read }: Connection): Promise<void> {
    const written = recent.findLast(({ atMs }) => atMs < Date.now() - visibleAfterMs);
    if (read && written && (await read(written.slot)) !== written.value) report({ writer, missed: written });
  }

  /** It adds more than it deletes, so a member that was away has rows that were deleted meanwhile. */
  async function churn(connection: Connection): Promise<void> {
    if (!connection.remove || lane % 4 !== 0) return;
    const old = lane === 0 && doomed.shift();
    if (old) {
      await connection.remove(old.slot, old.value);
      return report({ writer, ...old, atMs: Date.now(), isDeletion: true });
    }
    const written = await insert(connection, count % lanes);
    if (written) doomed.push(written);
  }

  async function turn(connection: Connection): Promise<void> {
    await read(connection);
    await write(connection, lane);
    lane = (lane + 1) % lanes;
    // All writers race for this key. Two members that each think that they lead would let two of them win.
    const second = Math.floor(Date.now() / 1000);
    if (lane % 2 === 0) await write(connection, second % lanes, `race-${second}`);
    await churn(connection);
  }

  async function session(connection: Connection): Promise<void> {
    let workedMs = Date.now();
    for (const endMs = workedMs + connectionMs; Date.now() < endMs; await sleep(pauseMs))
      try {
        if (!writing.isPaused) await turn(connection);
        workedMs = Date.now();
      } catch (error) {
        if (!connection.isIntact() || Date.now() - workedMs >= patienceMs) throw error;
        report({ writer, error: textOf(error) });
      }
  }

  for (;;)
    await connected(session).catch((error: unknown) => {
      report({ writer, error: textOf(error) });
      return sleep(pauseMs);
    });
}
