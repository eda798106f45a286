import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { createRandom } from '../../support/random.ts';
import { type Access, type Binding, type Connection, type Driver, lanes, loadPrefix } from './driver.ts';
import { startTimer, timeOutage } from './outage-timer.ts';
import { teamsOf } from './teams.ts';
import { type Habits, keepWriting, type Report, textOf, type Writing } from './writer.ts';

/** `main.ts ENGINE`: an application. It is a process of its own, so that it can have the cluster's DNS, or run on a node. */

export type Message = { report: Report } | { id: number; result?: unknown; error?: string };

export type Calls = typeof calls;

const { driver } = (await import(`./drivers/${process.argv[2]}.ts`)) as { driver: Driver };
const send = (message: Message): unknown => process.connected && process.send?.(message);
let binding: Binding = {};

async function connected<Result>(
  to: Binding,
  work: (connection: Connection) => Promise<Result>,
): Promise<Result> {
  const connection = await driver.connect(to);
  try {
    return await work(connection);
  } finally {
    await connection.close();
  }
}

const writing: Writing = {
  connected: (work) => connected(binding, work),
  report: (report) => send({ report }),
  recent: [],
  isPaused: false,
};

/** These lanes reach each of three shards or partitions. */
const writeAs = (as: Binding): Promise<void> =>
  connected(as, async (connection) => {
    for (const lane of [1, 5, 9])
      await connection.write({ lane, key: `${loadPrefix}${randomUUID()}`, value: 'x' });
  });

const writeEverywhere = (): Promise<void> => writeAs(binding);

let stopTimer = (): number[] => [];

const calls = {
  ...teamsOf(driver),
  async bind(next: Binding): Promise<void> {
    binding = next;
  },
  async write(writer: string, habits: Habits): Promise<void> {
    void keepWriting(writer, habits, writing);
  },
  /** No check looks for these writes. */
  async saturate(seconds: number): Promise<number> {
    const endMs = Date.now() + seconds * 1000;
    let [sent, done] = [0, 0];
    const session = async (connection: Connection) => {
      for (; Date.now() < endMs; done++)
        await connection.write({ lane: sent % lanes, key: `${loadPrefix}${endMs}-${sent++}`, value: 'x' });
    };
    const writer = async () => {
      while (Date.now() < endMs) await connected(binding, session).catch(() => sleep(500));
    };
    await Promise.all(Array.from({ length: 16 }, writer));
    return Math.round(done / seconds);
  },
  timeOutage: (delayMs: number) => timeOutage(writeEverywhere, delayMs),
  async startTimer(): Promise<void> {
    stopTimer = await startTimer(writeEverywhere);
  },
  stopTimer: async (): Promise<number[]> => stopTimer(),
  async pause(isPaused: boolean): Promise<void> {
    writing.isPaused = isPaused;
  },
  insert: (entries: Record<string, string>) =>
    connected(binding, async (connection) => {
      for (const [index, [key, value]] of Object.entries(entries).entries())
        await connection.write({ lane: index % lanes, key, value });
    }),
  /** The connection stays open, and holds the key's lock. */
  async lock(key: string): Promise<void> {
    const connection = await driver.connect(binding);
    if (!connection.begin) throw new Error('this database has no transactions');
    await connection.begin();
    await connection.write({ lane: 0, key, value: 'x' });
  },
  /** Reads on one connection until that fails. Returns when the last answer came, and when it ended. */
  readUntilError: (seconds: number) =>
    connected(binding, async (connection) => {
      let answeredMs = 0;
      const read = async (): Promise<void> => {
        for (const endMs = Date.now() + seconds * 1000; Date.now() < endMs; await sleep(200)) {
          await connection.read?.('any');
          answeredMs = Date.now();
        }
      };
      await Promise.race([read().catch(() => undefined), sleep(seconds * 1000)]);
      return { answeredMs, endedMs: Date.now() };
    }),
  writeAs,
  logIn: (as: Binding) => connected(as, async () => true),
  /** Returns whether the driver has `read`. */
  prepare: (replicas: number) =>
    connected(binding, (connection) => connection.prepare(replicas).then(() => 'read' in connection)),
  plantCanaries: async () => driver.plantCanaries?.(binding),
  readAll: (from: Binding) => connected(from, (connection) => connection.readAll()),
  settings: (access: Access) => driver.settings(access),
  role: async (access: Access) => driver.role?.(access),
  startedAt: async (access: Access) => driver.startedAt?.(access),
  changeSchema: async (seed: number, access: Access) =>
    driver.changeSchema?.(access, createRandom(seed, 'workload'), 40),
  addLogins: async (access: Access) => (await driver.addLogins?.(access)) ?? [],
  dump: async (access: Access) => driver.dump?.(access),
  async byHand(name: string, access: Access): Promise<void> {
    const action = {
      ...driver.byHand,
      'allow-writes': driver.allowWrites,
      'change-user-password': driver.changeUserPassword,
    }[name];
    if (!action) throw new Error(`this database has no action ${name}`);
    await action(access);
  },
};

process.on('message', ({ id, call, args }: { id: number; call: keyof Calls; args: unknown[] }) => {
  (calls[call] as (...given: unknown[]) => Promise<unknown>)(...args).then(
    (result) => send({ id, result }),
    (error: unknown) => send({ id, error: textOf(error) }),
  );
});
// Some drivers throw from their own timers and sockets when a server dies. The write that waits then times out.
process.on('uncaughtException', (error) => send({ report: { writer: 'driver', error: textOf(error) } }));
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
