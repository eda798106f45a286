import { once } from 'node:events';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { type BackupAccess, byteReader } from '../../../sdk/internal/engine.ts';
import { openSession, sessionWith } from '../client/session.ts';
import { awaitOtherBackups } from './lock.ts';

/**
 * The recipient's side of the clone plugin's protocol, with one task. The donor sends descriptors, which are InnoDB's
 * own, each followed by its data. The plugin's numbers are little-endian, and InnoDB's are big-endian.
 */

const commands = { init: 1, execute: 4, acknowledge: 5, exit: 6, clone: 32 };
const responses = { locators: 1, descriptor: 2, data: 3, complete: 99, error: 100, errorPacket: 255 };
const protocolVersion = 0x0102;
const stateDescriptor = 3;

/** The donor holds the backup lock, so no file is created, renamed or dropped meanwhile. It waits this long for it. */
const lockTimeoutSeconds = 300;

/** The store may be slow, or away for a while. */
const writeTimeoutSeconds = 900;

export type CloneMessage = { descriptor: Buffer } | { data: Buffer };

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(value);
  return bytes;
}

/** Opens a connection that is logged in, and has run this statement. */
export type Donor = (statement?: string) => Promise<{ socket: Duplex; close(): void }>;

export const donorAt =
  (host: string, { password, signal }: BackupAccess): Donor =>
  async (statement) => {
    const session = await openSession(sessionWith({ host, password }));
    // A lost connection also fails the next read.
    session.on('error', () => undefined);
    const socket = (session as unknown as { connection: { stream: Socket } }).connection.stream;
    const close = (): void => {
      signal.removeEventListener('abort', close);
      session.destroy();
      socket.destroy();
    };
    signal.addEventListener('abort', close);
    await session.query(`SET SESSION net_write_timeout = ${writeTimeoutSeconds}`);
    if (statement) await Promise.race([session.query(statement), once(socket, 'close')]);
    // The driver would refuse these packets, whose sequence numbers all are 0.
    return { socket: socket.removeAllListeners('data'), close };
  };

/** A connection that has entered the clone protocol. */
async function connect(donor: Donor) {
  const { socket, close } = await donor();
  const reader = byteReader(socket);
  async function receive(): Promise<Buffer> {
    let packet: Buffer | undefined;
    for (let length = 0xffffff; length === 0xffffff;) {
      const header = await reader.read(4);
      const before = packet?.length ?? 0;
      length = header.length < 4 ? 1 : header.readUIntLE(0, 3);
      packet = await reader.read(length, packet);
      if (packet.length < before + length) throw new Error('the connection was closed');
    }
    if (packet?.[0] === responses.error) return receive();
    if (packet?.[0] === responses.errorPacket) throw new Error(packet.toString('utf8', 9));
    return packet ?? Buffer.alloc(0);
  }
  function send(command: number, ...fields: Buffer[]): void {
    const payload = Buffer.concat([Buffer.of(command), ...fields]);
    socket.write(Buffer.concat([uint32(payload.length), payload]));
  }
  async function* request(command: number, ...fields: Buffer[]): AsyncGenerator<Buffer> {
    send(command, ...fields);
    for (let packet = await receive(); packet[0] !== responses.complete; packet = await receive())
      yield packet;
  }
  async function ask(command: number, ...fields: Buffer[]): Promise<Buffer[]> {
    const packets: Buffer[] = [];
    for await (const packet of request(command, ...fields)) packets.push(packet);
    return packets;
  }
  send(commands.clone);
  await receive().catch((error: unknown) => {
    close();
    throw error;
  });
  return { request, ask, close };
}

/** A busy donor, or a backup pod that is short of CPU, can miss a login's timeout. That must not discard the whole copy. */
const logInAgain = (donor: Donor, attemptsLeft = 5): ReturnType<Donor> =>
  donor().catch((error: { code?: string }) =>
    attemptsLeft > 1 && ['ETIMEDOUT', 'PROTOCOL_SEQUENCE_TIMEOUT'].includes(error.code ?? '')
      ? logInAgain(donor, attemptsLeft - 1)
      : Promise.reject(error),
  );

/** The end of each stage must be acknowledged on a second connection. */
async function acknowledge(donor: Donor, locator: Buffer, state: Buffer): Promise<void> {
  const { ask, close } = await connect(() => logInAgain(donor));
  try {
    const answer = Buffer.from(state);
    answer.writeUInt16BE(2, answer.length - 2);
    await ask(commands.acknowledge, uint32(0), locator, uint32(answer.length), answer);
    await ask(commands.exit);
  } finally {
    close();
  }
}

/** Ends only once the donor has reported success. */
export async function* cloneOf(donor: Donor): AsyncGenerator<CloneMessage> {
  const { request, ask, close } = await connect(() => donor(awaitOtherBackups));
  try {
    const greeting = await ask(commands.init, uint32(protocolVersion), uint32(lockTimeoutSeconds));
    const locator = greeting.find(([type]) => type === responses.locators)?.subarray(5);
    if (!locator) throw new Error('the donor sent no locator');
    for await (const packet of request(commands.execute)) {
      if (packet[0] === responses.data) yield { data: packet.subarray(1) };
      if (packet[0] !== responses.descriptor) continue;
      // After the storage engine and the locator's index.
      const descriptor = packet.subarray(3);
      const isState = descriptor.readUInt32BE(8) === stateDescriptor;
      // Its flags are those of neither a beginning nor a keep-alive.
      if (isState && descriptor.readUInt16BE(descriptor.length - 2) === 0)
        await acknowledge(donor, locator, descriptor);
      if (!isState) yield { descriptor };
    }
    await ask(commands.exit);
  } finally {
    close();
  }
}
