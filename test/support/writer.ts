import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectEtcd } from '../../libs/engines/etcd/client/client.ts';
import { messageOf } from '../../libs/errors/catalogue.ts';
import type { Log } from '../../libs/service/log.ts';

/** The key-value connection that a writer needs. */
export interface Store {
  /** Resolves when the write is acknowledged; rejects if its outcome is unknown. */
  put(key: string, value: string): Promise<unknown>;
  delete(key: string): Promise<unknown>;
  range(prefix: string): Promise<{ key: string; value: string }[]>;
  close(): void;
}

export type ConnectStore = (endpoint: string, options: { timeoutMs: number }) => Store;

/** A client that writes to a cluster all the time and remembers what was acknowledged. */
export interface Writer {
  /** How many writes have been acknowledged so far. */
  acknowledged(): number;
  /** The longest time without an acknowledged write, the present one included; in milliseconds. */
  longestPauseMs(): number;
  /** Returns the longest finished pause, and resets it. */
  takePauseMs(): number;
  /** Ends the writing; waits for the write in flight. */
  stop(): Promise<void>;
  /**
   * Reads every write acknowledged before this call, linearizably, from the first of `endpoints` that responds within a
   * minute. Throws an assertion that lists lost, wrong and resurrected keys.
   */
  verify(endpoints: string[]): Promise<void>;
  /** Returns a function that later verifies only the writes acknowledged so far. */
  remember(): Writer['verify'];
}

const writeTimeoutMs = 1000;

/** One in this many writes is deleted as soon as it is acknowledged. */
const deletedEvery = 4;

/**
 * Writes the keys `<prefix><number>` in turn, and deletes some. A failed write or delete may still have been applied,
 * so its key is neither checked nor reused. After a failure it refreshes the endpoints (`host:port`) and moves to the
 * next. It pauses `betweenWritesMs` after each write: a few hundred a second show every gap without starving the system
 * under test.
 */
export function startWriter(options: {
  endpoints: () => string[];
  prefix: string;
  betweenWritesMs?: number;
  /** Each attempt is a new connection, and with a password that costs the server CPU. */
  afterFailureMs?: number;
  /** Defaults to etcd. */
  connect?: ConnectStore;
  log?: Log;
}): Writer {
  const { endpoints, prefix, betweenWritesMs = 3, afterFailureMs = 25, connect = connectEtcd, log } = options;
  const acknowledged: string[] = [];
  const deleted: string[] = [];
  let writes = 0;
  let lastAcknowledgedMs = performance.now();
  let longestPauseMs = 0;
  let attempts = 0;
  let failures = 0;
  let stopped = false;

  const notePause = () => {
    if (!stopped && writes > 0)
      longestPauseMs = Math.max(longestPauseMs, performance.now() - lastAcknowledgedMs);
  };
  /** Writes through one member until that fails or the writer is stopped. */
  const writeThrough = async (endpoint: string) => {
    const client = connect(endpoint, { timeoutMs: writeTimeoutMs });
    try {
      while (!stopped) {
        const key = `${prefix}${String(attempts++).padStart(8, '0')}`;
        await client.put(key, valueFor(key));
        notePause();
        writes++;
        lastAcknowledgedMs = performance.now();
        if (attempts % deletedEvery !== 0) acknowledged.push(key);
        else {
          await client.delete(key);
          deleted.push(key);
        }
        if (failures > 0) log?.info({ endpoint, failures, key }, 'writes are acknowledged again');
        failures = 0;
        await sleep(betweenWritesMs);
      }
    } finally {
      client.close();
    }
  };
  const write = async () => {
    for (let turn = 0; !stopped; turn++) {
      const present = endpoints();
      const endpoint = present[turn % present.length];
      try {
        if (endpoint === undefined) throw new Error('there is no endpoint to write to');
        await writeThrough(endpoint);
      } catch (error) {
        if (failures++ === 0) log?.info({ endpoint, reason: messageOf(error) }, 'a write failed');
        await sleep(afterFailureMs);
      }
    }
  };
  const running = write();

  const remember = (): Writer['verify'] => {
    const expected = [...acknowledged];
    const unexpected = [...deleted];
    return async (from) => {
      const stored = new Map((await readAll(connect, from, prefix)).map(({ key, value }) => [key, value]));
      const lost = expected.filter((key) => !stored.has(key));
      const wrong = expected.filter((key) => stored.has(key) && stored.get(key) !== valueFor(key));
      const back = unexpected.filter((key) => stored.has(key));
      if (lost.length + wrong.length + back.length === 0) return;
      const counts = `${lost.length} are lost, ${wrong.length} wrong, ${back.length} back that were deleted`;
      assert.fail(
        `of ${expected.length} acknowledged writes ${counts}: ${[...lost, ...wrong, ...back].join(' ')}`,
      );
    };
  };

  return {
    remember,
    verify: (from) => remember()(from),
    acknowledged: () => writes,
    longestPauseMs() {
      notePause();
      return longestPauseMs;
    },
    takePauseMs() {
      const pauseMs = longestPauseMs;
      longestPauseMs = 0;
      return pauseMs;
    },
    async stop() {
      notePause();
      stopped = true;
      await running;
    },
  };
}

function valueFor(key: string): string {
  return `value of ${key}`;
}

async function readAll(
  connect: ConnectStore,
  endpoints: string[],
  prefix: string,
): Promise<{ key: string; value: string }[]> {
  let failure: unknown = new Error('there is no endpoint to read from');
  for (const beganMs = Date.now(); Date.now() < beganMs + 120_000; await sleep(100)) {
    for (const endpoint of endpoints) {
      // The timeout grows: a long test leaves much to read, and a member that has just started is slow.
      const client = connect(endpoint, { timeoutMs: Math.max(5000, Date.now() - beganMs) });
      try {
        return await client.range(prefix);
      } catch (error) {
        failure = error;
      } finally {
        client.close();
      }
    }
  }
  throw new Error('the writes could not be read back', { cause: failure });
}
