import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { type TestContext, test } from 'node:test';
import { until } from '../../../../test/support/wait.ts';
import { ports } from '../pod/start.ts';
import { connectCassandra } from './client.ts';
import { peersIn } from './peers.ts';
import { openSession } from './session.ts';

/** A loopback address that no sandbox pod uses. */
const host = '127.94.2.1';

/** Native protocol opcodes. */
const [ready, options, supported, query, result] = [2, 5, 6, 7, 8];

const text = (value: string) => Buffer.concat([Buffer.from([0, value.length]), Buffer.from(value)]);
const ints = (...values: number[]) => Buffer.from(values.flatMap((value) => [0, 0, value >> 8, value & 255]));

/** One row with one named column. */
const rows = Buffer.concat([
  ...[ints(2, 1, 1), text('system'), text('local'), text('release_version'), Buffer.from([0, 13])],
  ...[ints(1, 5), text('5.0.9').subarray(2)],
]);

/** Responds to `answers` requests, then freezes or disconnects. */
async function openServer(answers: number, isFrozen: boolean) {
  const sockets: Socket[] = [];
  let left = answers;
  const server = createServer((socket) => {
    sockets.push(socket.unref().on('error', () => undefined));
    socket.on('data', ([version = 0, , high = 0, low = 0, asked]: Buffer) => {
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

/** The handles that keep this process alive. */
const open = () =>
  process
    .getActiveResourcesInfo()
    .filter((each) => /TCP|Timeout/.test(each))
    .sort()
    .join();

for (const becomes of ['gone', 'frozen'])
  test(`no handle leaks if a server is ${becomes} at any point of a query`, async () => {
    const before = open();
    for (let answers = 0; answers < 8; answers++) {
      const end = await openServer(answers, becomes === 'frozen');
      const asked = connectCassandra(host, AbortSignal.timeout(200)).look();
      await asked.catch(() => undefined);
      await until(`all is closed after ${answers} answers`, () => open() === before, 10_000).finally(end);
    }
  });

test("reports the login error of Quorate's user, not that of the default superuser", async (t) => {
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

/** Answers the requests that arrive together in reverse order. `rowsFor` gets the statement. */
async function openReversingServer(t: TestContext, rowsFor: (statement: Buffer) => Buffer) {
  const seen = { roundTrips: 0 };
  const server = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .on('data', (block: Buffer) => {
        seen.roundTrips++;
        const replies = [];
        for (let left = block; left.length > 0; left = left.subarray(9 + left.readInt32BE(5))) {
          const [code, body] =
            left[4] === query
              ? [result, rowsFor(left.subarray(13, 13 + left.readInt32BE(9)))]
              : [ready, ints()];
          replies.unshift(Buffer.from([132, 0, ...left.subarray(2, 4), code]), ints(body.length), body);
        }
        socket.write(Buffer.concat(replies));
      }),
  );
  t.after(() => server.close());
  await once(server.listen(ports.client, host), 'listening');
  return seen;
}

test('concurrent queries each get their own reply', async (t) => {
  await openReversingServer(t, (statement) => Buffer.concat([ints(2, 4, 1, 1, statement.length), statement]));
  const session = await openSession(host, ports.client, { signal: t.signal });
  const replies = await Promise.all(['a', 'b', 'c'].map((each) => session.query(each)));
  session.close();
  assert.deepEqual(replies.map(String), ['a', 'b', 'c']);
});

test('the state of a member takes two round trips after the login', async (t) => {
  const seen = await openReversingServer(t, () => ints(2, 4, 1, 0));
  await connectCassandra(host, t.signal).look();
  assert.equal(seen.roundTrips, 1 + 2);
});

test('only a peer that owns its tokens is in the ring', async () => {
  const row = (id: string, tokens: string, at: string) =>
    [id, 'ip', 'rack', tokens, at].map((text) => (text ? Buffer.from(text) : null));
  const peersOf = (...rows: (Buffer | null)[][]) =>
    peersIn(
      { query: async (cql) => (cql.includes('local') ? [[Buffer.from('own')]] : rows) },
      'host_id, peer, rack',
    );
  const [dead, other, replacement] = [row('a', 'x', '1'), row('b', 'y', '1'), row('c', 'x', '2')];
  assert.deepEqual((await peersOf(dead, other)).owners, [dead, other]);
  assert.deepEqual((await peersOf(dead, other, replacement)).owners, [other, replacement]);
  assert.deepEqual((await peersOf(row('a', 'own', '3'), other)).owners, [other]);
  const gossiped = row('a', '', '3');
  assert.deepEqual(await peersOf(gossiped, replacement), { owners: [replacement], tokenless: [gossiped] });
});
