import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { test } from 'node:test';
import { until } from '../../support/wait.ts';
import { linkTo, openTunnel } from './link.ts';

async function startEcho() {
  const sockets = new Set<Socket>();
  const heard: string[] = [];
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on('error', () => {});
    socket.on('data', (chunk) => heard.push(chunk.toString()));
    socket.pipe(socket);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    heard,
    port: (server.address() as AddressInfo).port,
    stop() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** A connection and the data it has received. */
function openClient(port: number) {
  const socket = connect(port, '127.0.0.1');
  const client = { socket, heard: '' };
  socket.on('data', (chunk) => {
    client.heard += chunk.toString();
  });
  return client;
}

test('a cut link passes nothing, and delivers the buffered data when restored', async (t) => {
  const echo = await startEcho();
  const link = await linkTo({ host: '127.0.0.1', port: echo.port });
  const before = openClient(link.port);
  t.after(async () => {
    before.socket.destroy();
    await link.close();
    echo.stop();
  });
  before.socket.write('one ');
  await until('the first comes back', () => before.heard === 'one ');
  link.cut();
  const during = openClient(link.port);
  const gone = openClient(link.port);
  t.after(() => during.socket.destroy());
  before.socket.write('two');
  during.socket.write('three');
  gone.socket.end('four');
  // A round trip that bypasses the link shows that enough time has passed.
  const beside = openClient(echo.port);
  beside.socket.end('beside');
  await Promise.all([
    once(during.socket, 'connect'),
    once(gone.socket, 'connect'),
    once(beside.socket, 'close'),
  ]);
  assert.equal(before.heard, 'one ');
  assert.equal(during.heard, '');
  link.mend();
  link.mend();
  await until('all comes back', () => before.heard === 'one two' && during.heard === 'three');
  await until('also what was sent by one that had gone', () => echo.heard.includes('four'));
});

test('a tunnel routes each connection by its first line', async (t) => {
  const [echo, tunnel] = await Promise.all([startEcho(), openTunnel()]);
  const client = openClient(tunnel.port);
  t.after(async () => {
    client.socket.destroy();
    await tunnel.close();
    echo.stop();
  });
  client.socket.write(`127.0.0.1:${echo.port}\nhello`);
  await until('what follows the line comes back', () => client.heard === 'hello');
});

test('a link is cut after the given number of bytes, and not before', async (t) => {
  const echo = await startEcho();
  const link = await linkTo({ host: '127.0.0.1', port: echo.port });
  const client = openClient(link.port);
  t.after(async () => {
    client.socket.destroy();
    await link.close();
    echo.stop();
  });
  // Both directions count.
  link.cutAfter(12);
  client.socket.write('one ');
  await until('the first comes back', () => client.heard === 'one ');
  assert.equal(link.isCut, false);
  client.socket.write('two ');
  await until('it is cut', () => link.isCut);
  assert.equal(client.heard, 'one ');
  link.mend();
  await until('the rest comes back', () => client.heard === 'one two ');
});
