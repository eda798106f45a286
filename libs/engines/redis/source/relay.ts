import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import { messageOf, type SourceLink } from '../../../sdk/internal/plan.ts';
import { encode, firstCommand } from '../resp.ts';
import { sourceServer, tlsOf, withoutPassword } from './sessions.ts';

/**
 * Connects the cluster's primary to the source. Redis has one password and one CA for all its replication links, and
 * writes that password to its volume. So a member replicates from this relay, which logs in to the source itself.
 */

export interface Relay {
  port: number;
  /** Why the last connection failed. */
  error: string | undefined;
  close(): void;
}

export interface RelayOptions {
  /** This pod's address. */
  address: string;
  /** The only member that is admitted. */
  member: string;
  /** Its `tls-replication`. */
  isSecure: boolean;
}

/** A replica sends only short commands. */
const maxCommandBytes = 4096;

const commandOf = (...words: string[]): string => encode(words, 2);

async function* commandsOf(socket: Socket): AsyncGenerator<string[]> {
  let rest: Buffer = Buffer.alloc(0);
  for await (const block of socket) {
    rest = Buffer.concat([rest, block]);
    for (let found = firstCommand(rest); found; found = firstCommand(rest)) {
      rest = rest.subarray(found.length);
      yield found.words;
    }
    if (rest.length > maxCommandBytes) return;
  }
}

/** The proxy of a service mesh connects from there. */
const isLoopback = (address = ''): boolean => address.startsWith('127.') || address === '::1';

export async function openRelay(
  link: SourceLink,
  { address, member, isSecure }: RelayOptions,
): Promise<Relay> {
  const sockets = new Set<Socket>();
  const fail = (text: string): void => {
    relay.error = withoutPassword(text, link.server?.password);
  };

  async function connectSource(replica: Socket): Promise<Socket> {
    const server = sourceServer(link);
    const { host, port, username, password } = server;
    const tls = tlsOf(server);
    const source = tls ? connectTls({ host, port, ...tls }) : connect({ host, port });
    const ended = new AbortController();
    source.setNoDelay().on('error', (error) => fail(messageOf(error)));
    source.on('close', () => replica.destroy());
    replica.on('close', () => {
      source.destroy();
      ended.abort();
    });
    await once(source, tls ? 'secureConnect' : 'connect', ended);
    if (password) {
      source.write(commandOf('AUTH', ...(username ? [username] : []), password));
      const reply = String((await once(source, 'data', ended))[0]).trim();
      if (reply !== '+OK') throw new Error(reply);
    }
    // Otherwise a refusal would be only in the member's log.
    const watchHandshake = (block: Buffer): void => {
      const text = block.subarray(0, maxCommandBytes).toString();
      const isSyncing = /^\+(FULLRESYNC|CONTINUE|RDBCHANNELSYNC)/m.test(text);
      const [, refusal] = /^-(.*)/m.exec(text) ?? [];
      if (isSyncing) {
        relay.error = undefined;
        source.off('data', watchHandshake);
      } else if (refusal) fail(refusal);
    };
    source.on('data', watchHandshake).pipe(replica);
    return source;
  }

  async function serve(replica: Socket): Promise<void> {
    const { password } = link.access();
    let isLoggedIn = password === undefined;
    let source: Socket | undefined;
    for await (const words of commandsOf(replica)) {
      const [command, option] = words.map((word) => word.toLowerCase());
      if (command === undefined) source?.write('\n');
      else if (command === 'ping' && !source) replica.write('+PONG\r\n');
      else if (command === 'auth' && !source) {
        isLoggedIn ||= words.at(-1) === password;
        replica.write(isLoggedIn ? '+OK\r\n' : '-WRONGPASS invalid password\r\n');
      } else if (isLoggedIn && (command === 'replconf' || command === 'psync')) {
        source ??= await connectSource(replica);
        // With the member's address, the source's Sentinels could promote it.
        const isAddress = option === 'ip-address' || option === 'listening-port';
        source.write(isAddress ? commandOf('REPLCONF', 'listening-port', '0') : commandOf(...words));
      } else return;
    }
  }

  const accept = (replica: Socket): void => {
    replica.setNoDelay().on('error', () => undefined);
    if (replica.remoteAddress !== member && !isLoopback(replica.remoteAddress)) return void replica.destroy();
    sockets.add(replica);
    replica.on('close', () => sockets.delete(replica));
    serve(replica)
      .catch((error: unknown) => relay.error ?? fail(messageOf(error)))
      .finally(() => replica.destroy());
  };
  const { certificate: cert, key } = link.access().tls ?? {};
  const server = isSecure ? createTlsServer({ cert, key }, accept) : createServer(accept);
  await once(server.listen(0, address), 'listening');
  const relay: Relay = {
    port: (server.address() as AddressInfo).port,
    error: undefined,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
  return relay;
}
