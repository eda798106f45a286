import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect as connectSocket } from 'node:net';
import { after, test } from 'node:test';
import { connect } from '@nats-io/transport-node';
import { openRelay } from '../../libs/bus/relay.ts';
import { startNats } from '../support/servers.ts';

const login = { user: 'quorate', password: 'known to the relay' };
const nats = await startNats({ arguments: ['--user', login.user, '--pass', login.password] });
const stop = new AbortController();
const port = await openRelay({ port: 0, url: nats.url, ...login, signal: stop.signal });
after(() => {
  stop.abort();
  return nats.stop();
});

/** Sends the parts, each in a write of its own. Returns what follows the greeting, up to a PONG or the connection's end. */
async function replyTo(...parts: string[]): Promise<string> {
  const socket = connectSocket({ host: '127.0.0.1', port, noDelay: true });
  const reply = Promise.withResolvers<string>();
  let received = '';
  socket.on('error', () => undefined).once('close', () => reply.resolve(received));
  await once(socket, 'data');
  socket.on('data', (chunk) => {
    received += chunk;
    if (received.includes('PONG')) socket.destroy();
  });
  for (const part of parts) await new Promise((written) => socket.write(part, written));
  return reply.promise;
}

test('a client without a login is refused by NATS, and served through the relay', async () => {
  await assert.rejects(connect({ servers: `127.0.0.1:${nats.port}` }), /Authorization Violation/);
  const client = await connect({ servers: `127.0.0.1:${port}` });
  client.subscribe('echo', { callback: (_error, message) => void message.respond(message.data) });
  const payload = 'CONNECT {}\r\n'.repeat(50_000);
  assert.equal((await client.request('echo', payload, { timeout: 60_000 })).string(), payload);
  await client.close();
});

test('a CONNECT may come in pieces, and keeps its options', async () => {
  assert.match(await replyTo('conn', 'ect {"verbose":false}\r', '\nPING\r\n'), /^PONG\r\n/);
  assert.match(await replyTo('CONNECT {"verbose":true}\r\nPING\r\n'), /^\+OK\r\nPONG\r\n/);
});

test('anything but a CONNECT ends the connection, and reaches no server', async () => {
  for (const start of ['GET / HTTP/1.1\r\nCONNECT {}\r\n', 'CONNECT {no JSON}\r\n', 'x'.repeat(5000)])
    assert.equal(await replyTo(start), '', start.slice(0, 20));
});

test('a client is disconnected when NATS ends, and served when it is back', async () => {
  const client = await connect({ servers: `127.0.0.1:${port}`, reconnect: false });
  await nats.kill9();
  await client.closed();
  await assert.rejects(connect({ servers: `127.0.0.1:${port}` }));
  await nats.restart();
  assert.match(await replyTo('CONNECT {}\r\nPING\r\n'), /PONG/);
});
