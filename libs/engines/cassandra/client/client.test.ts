import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { test } from 'node:test';
import { until } from '../../../../test/support/wait.ts';
import { ports } from '../pod/start.ts';
import { connectCassandra } from './client.ts';

/** An address of this machine that no pod of a sandbox has. */
const host = '127.94.2.1';

/** Kinds of messages in Cassandra's protocol. */
const [ready, options, supported, query, result] = [2, 5, 6, 7, 8];

const text = (value: string) => Buffer.concat([Buffer.from([0, value.length]), Buffer.from(value)]);
const ints = (...values: number[]) => Buffer.from(values.flatMap((value) => [0, 0, value >> 8, value & 255]));

/** One row with one column, and what that is called. */
const rows = Buffer.concat([
  ...[ints(2, 1, 1), text('system'), text('local'), text('release_version'), Buffer.from([0, 13])],
  ...[ints(1, 5), text('5.0.9').subarray(2)],
]);

/** Answers so many requests as Cassandra does. Then it is frozen, or gone. */
async function openServer(answers: number, isFrozen: boolean) {
  const sockets: Socket[] = [];
  let left = answers;
  const server = createServer((socket) => {
    sockets.push(socket.unref().on('error', () => undefined));
    socket.on('data', ([version = 0, , high = 0, low = 0, asked]) => {
      if (left-- > 0) {
        const [code, body] =
          asked === query ? [result, rows] : asked === options ? [supported, ints(0)] : [ready, ints()];
        socket.write(
          Buffer.concat([Buffer.from([version | 128, 0, high, low, code]), ints(body.length), body]),
        );
      }
      if (left <= 0 && !isFrozen) end();
    });
  });
  const end = () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  await once(server.unref().listen(ports.client, host), 'listening');
  return end;
}

/** What keeps this process from ending. */
const open = () =>
  process
    .getActiveResourcesInfo()
    .filter((each) => /TCP|Timeout/.test(each))
    .sort()
    .join();

for (const becomes of ['gone', 'frozen'])
  test(`whenever a server is ${becomes} while it is asked, nothing of that stays open`, async () => {
    const before = open();
    for (let answers = 0; answers < 8; answers++) {
      const end = await openServer(answers, becomes === 'frozen');
      const asked = connectCassandra(host, AbortSignal.timeout(200)).look();
      await asked.catch(() => undefined);
      await until(`all is closed after ${answers} answers`, () => open() === before, 10_000).finally(end);
    }
  });

test('a member that does not take the password of Quorate says so, whatever it says to its first user', async (t) => {
  const [error, authenticate, login, badCredentials] = [0, 3, 15, 0x100];
  const server = createServer((socket) =>
    socket.on('data', (asked) => {
      const words = asked.includes('quorate') ? 'wrong password' : 'Cannot achieve consistency level QUORUM';
      const [code, body] =
        asked[4] === login
          ? [error, Buffer.concat([ints(badCredentials), text(words)])]
          : [authenticate, text('PasswordAuthenticator')];
      socket.write(Buffer.concat([Buffer.from([132, 0, 0, 0, code]), ints(body.length), body]));
    }),
  );
  t.after(() => server.close());
  await once(server.listen(ports.client, host), 'listening');
  const asked = connectCassandra(host, AbortSignal.timeout(10_000)).look();
  await assert.rejects(asked, /wrong password/);
});
