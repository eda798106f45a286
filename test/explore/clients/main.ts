import { setTimeout as sleep } from 'node:timers/promises';
import { createRandom } from '../../support/random.ts';
import {
  type Access,
  type Binding,
  type Connection,
  type Driver,
  lanes,
  loadPrefix,
  type Receipt,
} from './driver.ts';

/** `main.ts ENGINE`: an application. It is a process of its own, so that it can have the cluster's DNS, or run on a node. */

export type Report =
  | ({ writer: string; atMs: number; value: string } & Receipt)
  | { writer: string; atMs: number; error: string };

export type Message = { report: Report } | { id: number; result?: unknown; error?: string };

export type Calls = typeof calls;

const { driver } = (await import(`./drivers/${process.argv[2]}.ts`)) as { driver: Driver };
const send = (message: Message): unknown => process.connected && process.send?.(message);
const textOf = (error: unknown): string => String(error).replace(/\s+/g, ' ').slice(0, 200);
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

/** It stays in a lane until a write succeeds there, so that one shard that is down stops it. */
async function keepWriting(writer: string, connectionMs: number): Promise<never> {
  let [lane, count] = [0, 0];
  const write = async (connection: Connection, to: number, key?: string) => {
    const value = `${writer}-${count++}`;
    const receipt = await connection.write({ lane: to, key: key ?? value, value });
    if (receipt) send({ report: { writer, atMs: Date.now(), value, ...receipt } });
  };
  const session = async (connection: Connection) => {
    for (const endMs = Date.now() + connectionMs; Date.now() < endMs; await sleep(500)) {
      await write(connection, lane);
      lane = (lane + 1) % lanes;
      // All writers race for this key. Two members that each think that they lead would let two of them win.
      const second = Math.floor(Date.now() / 1000);
      if (lane % 2 === 0) await write(connection, second % lanes, `race-${second}`);
    }
  };
  for (;;)
    await connected(binding, session).catch((error: unknown) => {
      send({ report: { writer, atMs: Date.now(), error: textOf(error) } });
      return sleep(500);
    });
}

const calls = {
  async bind(next: Binding): Promise<void> {
    binding = next;
  },
  /** Starts a writer that opens a new connection after so long. */
  async write(writer: string, connectionMs: number): Promise<void> {
    void keepWriting(writer, connectionMs);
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
  logIn: (as: Binding) => connected(as, async () => true),
  prepare: () => connected(binding, (connection) => connection.prepare()),
  readAll: (from: Binding) => connected(from, (connection) => connection.readAll()),
  settings: (access: Access) => driver.settings(access),
  changeSchema: async (seed: number, access: Access) =>
    driver.changeSchema?.(access, createRandom(seed, 'workload'), 40),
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
process.on('uncaughtException', (error) =>
  send({ report: { writer: 'driver', atMs: Date.now(), error: textOf(error) } }),
);
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
