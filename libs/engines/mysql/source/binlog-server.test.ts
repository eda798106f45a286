import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { type TestContext, test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { dumpCommand, logMagic } from '../backup/binlog-events.ts';
import { driver } from '../client/driver.ts';
import { archivedEvents } from './archived-events.ts';
import { type Serving, serveBinlog } from './binlog-server.ts';

/** The driver logs in, and the test then speaks as a replica. */

const host = '127.0.0.1';

async function serving(t: TestContext, events: Serving['events']) {
  const { port, password, close } = await serveBinlog({ address: host, tls: undefined, events });
  t.after(close);
  // Not Quorate's own sessions: they read nothing after `end()`.
  const login = (given = password) =>
    driver().createConnection({ host, port, user: 'archive', password: given });
  async function replica(): Promise<Socket> {
    const session = (await login()).on('error', () => undefined);
    return (session as unknown as { connection: { stream: Socket } }).connection.stream
      .removeAllListeners('data')
      .pause();
  }
  return { port, login, replica };
}

const packet = (payload: Buffer): Buffer => Buffer.concat([Buffer.of(payload.length, 0, 0, 0), payload]);
const dump = packet(dumpCommand(''));

/** Sends the request, and reads until the server closes. */
async function answersTo(socket: Socket, request?: Buffer): Promise<Buffer[]> {
  if (request) socket.write(request);
  const payloads: Buffer[] = [];
  for (let rest = Buffer.concat(await socket.toArray()); rest.length > 0;) {
    const end = 4 + rest.readUIntLE(0, 3);
    payloads.push(rest.subarray(4, end));
    rest = rest.subarray(end);
  }
  return payloads;
}

async function* named(replicaId: number): AsyncGenerator<Buffer> {
  yield Buffer.from(`for ${replicaId}`);
}

test('a replica needs the password, and gets a Rotate event and then its events', async (t) => {
  const { login, replica } = await serving(t, named);
  await assert.rejects(login('wrong'), { errno: 1045 });
  const session = await login();
  assert.deepEqual((await session.query('SELECT @@GLOBAL.GTID_MODE'))[0], [{ v: 'ON' }]);
  session.destroy();
  const register = packet(Buffer.of(0x15, 7, 0, 0, 0));
  const [, rotate, ...events] = await answersTo(await replica(), Buffer.concat([register, dump]));
  assert.deepEqual([rotate?.[5], events.join()], [4, '\0for 7']);
});

test('an event that fills a packet is followed by an empty one', async (t) => {
  const { replica } = await serving(t, async function* () {
    yield Buffer.alloc(0xff_fffe);
  });
  const [, ...packets] = await answersTo(await replica(), dump);
  assert.deepEqual(
    packets.map(({ length }) => length),
    [0xff_ffff, 0],
  );
});

test('a damaged archive stops the replica, and a lost store lets it reconnect', async (t) => {
  async function* damaged() {
    yield { file: 'a', offset: 0, data: Buffer.concat([logMagic, Buffer.alloc(30)]) };
  }
  const stopping = await serving(t, () => archivedEvents(damaged()));
  const [, failure] = await answersTo(await stopping.replica(), dump);
  assert.equal(failure?.readUInt16LE(1), 1236);
  assert.match(String(failure), /a is damaged/);
  const passing = await serving(t, async function* () {
    yield* named(1);
    throw new Error('the store is away');
  });
  assert.equal(String((await answersTo(await passing.replica(), dump)).at(-1)), '\0for 1');
});

test('a replica that leaves ends its stream', async (t) => {
  const begun = Promise.withResolvers<AbortSignal>();
  const { replica } = await serving(t, async function* (id, ended) {
    begun.resolve(ended);
    await once(ended, 'abort');
    yield* named(id);
  });
  const socket = await replica();
  socket.write(dump);
  const ended = await begun.promise;
  socket.destroy();
  await once(ended, 'abort');
});

test('a request may arrive byte by byte', async (t) => {
  const socket = await (await serving(t, named)).replica();
  const answers = answersTo(socket);
  for (const byte of dump) await turn(socket.write(Buffer.of(byte)));
  assert.equal(String((await answers).at(-1)), '\0for 0');
});

test('a cut or damaged request ends only its own connection', async (t) => {
  const { port, replica } = await serving(t, named);
  for (let end = 1; end < dump.length; end++)
    assert.deepEqual(await answersTo((await replica()).end(dump.subarray(0, end))), []);
  for (const request of [
    Buffer.alloc(4),
    Buffer.alloc(4, 0xff),
    packet(Buffer.of(0x15)),
    packet(Buffer.of(0x63)),
  ])
    assert.deepEqual(await answersTo(await replica(), request), []);
  assert.match(String(await answersTo(connect(port, host), dump)), /Access denied$/);
  assert.equal((await answersTo(await replica(), dump)).length, 2);
});
