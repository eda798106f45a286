import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { Readable } from 'node:stream';
import { type TestContext, test } from 'node:test';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import { createLocalServer } from '../../libs/certificates/ca.ts';
import { limits, mebibyte } from '../../libs/reconciler/limits.ts';
import { withoutReadLimit, withReadLimit } from '../../libs/reconciler/read-limit.ts';

const host = '127.0.0.1';
const small = { maxBytes: mebibyte, name: 'the test' };
const tooLarge = {
  code: 'ANSWER_TOO_LARGE',
  message: /127.0.0.1 has exceeded the limit of 1 MiB for the test/,
};

function* blocks(mebibytes: number): Generator<Buffer> {
  const block = Buffer.alloc(mebibyte / 16);
  for (let count = 0; count < 16 * mebibytes; count++) yield block;
}

const sending =
  (mebibytes: number, end = true) =>
  (socket: Socket): void =>
    void Readable.from(blocks(mebibytes)).pipe(
      socket.on('error', () => undefined),
      { end },
    );

async function portOf(t: TestContext, server: Server): Promise<number> {
  const sockets: Socket[] = [];
  server.on('connection', (socket: Socket) => sockets.push(socket));
  t.after(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  await once(server.listen(0, host), 'listening');
  return (server.address() as AddressInfo).port;
}

async function bytesIn(stream: AsyncIterable<Uint8Array> | null): Promise<number> {
  let bytes = 0;
  for await (const block of stream ?? []) bytes += block.length;
  return bytes;
}

test('an endless answer is cut off: plain, with TLS, and with TLS that begins later', async (t) => {
  const { authority: ca, certificate: cert, key } = await createLocalServer(new Date());
  const plain = await portOf(t, createServer(sending(Infinity)));
  const port = await portOf(t, createTlsServer({ cert, key }, sending(Infinity)));
  const ways = [
    async () => connect(plain, host),
    async () => connectTls({ host, port, ca }),
    async () => {
      const socket = connect(port, host);
      await once(socket, 'connect');
      return connectTls({ socket, host, ca });
    },
  ];
  for (const open of ways)
    await assert.rejects(
      withReadLimit(small, async () => bytesIn(await open())),
      tooLarge,
    );
});

test("what is opened outside a call, or as Quorate's own, has no limit", async (t) => {
  const port = await portOf(t, createServer(sending(40)));
  const outside = bytesIn(connect(port, host));
  const both = await withReadLimit(small, () =>
    Promise.all([outside, withoutReadLimit(() => bytesIn(connect(port, host)))]),
  );
  assert.deepEqual(both, [40 * mebibyte, 40 * mebibyte]);
});

test('a pooled connection serves any number of later calls, and each of its answers is limited', async (t) => {
  let connections = 0;
  const server = createHttpServer(({ url = '' }, response) =>
    Readable.from(blocks(Number(url.slice(1)))).pipe(response),
  ).on('connection', () => connections++);
  const port = await portOf(t, server);
  const ask = (mebibytes: number) =>
    withReadLimit(small, async () => bytesIn((await fetch(`http://${host}:${port}/${mebibytes}`)).body));
  const calls = 12;
  for (let count = 0; count < calls; count++) assert.equal(await ask(0.5), mebibyte / 2);
  const pooled = connections;
  assert.ok(pooled < calls / 2);
  await assert.rejects(ask(Infinity), (error: Error) =>
    /limit of 1 MiB/.test(`${error.message} ${error.cause}`),
  );
  assert.equal(connections, pooled);
});

test('many large answers at once are cut off together, and a small one is spared', async (t) => {
  const large = await portOf(t, createServer(sending(30, false)));
  const modest = await portOf(t, createServer(sending(1, false)));
  const count = Math.ceil(limits.allConnectionsBytes / (30 * mebibyte));
  let spared: Socket | undefined;
  const all = withReadLimit({}, () => {
    spared = connect(modest, host).on('error', () => undefined);
    return Promise.all(Array.from({ length: count }, () => bytesIn(connect(large, host))));
  });
  await assert.rejects(all, /limit of 128 MiB for all connections together/);
  assert.equal(spared?.destroyed, false);
  spared?.destroy();
});

test('an abandoned call loses its connections, and can send nothing on a new one', async (t) => {
  let received = '';
  const server = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .on('data', (data) => {
        received += data;
      }),
  );
  const port = await portOf(t, server);
  const abandon = new AbortController();
  await withReadLimit({ abandoned: abandon.signal }, async () => {
    const first = connect(port, host);
    await once(first, 'connect');
    abandon.abort(new Error('too late'));
    await assert.rejects(bytesIn(first), /too late/);
    await assert.rejects(bytesIn(connect(port, host).end('DROP')), /too late/);
  });
  await bytesIn(connect(port, host).end('later'));
  assert.equal(received, 'later');
});
