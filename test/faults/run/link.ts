import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** A TCP proxy between a worker and a peer, which can be cut and restored. */
export interface Link {
  readonly port: number;
  /**
   * Silently blocks both directions, like total packet loss. Data is buffered, connections stay open, and new ones are
   * accepted but not forwarded.
   */
  cut(): void;
  /** Cuts after this many more bytes, to interrupt a large transfer. */
  cutAfter(bytes: number): void;
  readonly isCut: boolean;
  /** Closes all connections and discards buffered data, as if a peer had died. */
  drop(): void;
  /** Restores the link and delivers buffered data. */
  mend(): void;
  close(): Promise<void>;
}

interface Target {
  host: string;
  port: number;
}

/** A link to one server; by default on loopback and a free port. */
export const linkTo = (target: Target, port = 0, host = '127.0.0.1'): Promise<Link> =>
  openLink(async () => target, port, host);

/** A link to many servers: each connection starts with its target as a `host:port` line. */
export const openTunnel = (): Promise<Link> => openLink(readTarget);

async function openLink(
  targetOf: (near: Socket) => Promise<Target | undefined>,
  port = 0,
  host = '127.0.0.1',
): Promise<Link> {
  const pairs = new Set<Pair>();
  const open = new Set<Socket>();
  let isCut = false;
  let bytesLeft = Number.POSITIVE_INFINITY;
  const cut = () => {
    isCut = true;
    for (const pair of pairs) pair.part();
  };
  const passed = (bytes: number) => {
    bytesLeft -= bytes;
    if (bytesLeft <= 0 && !isCut) cut();
  };
  const keep = (socket: Socket) => {
    open.add(socket);
    socket.setNoDelay(true);
    socket.once('close', () => open.delete(socket));
    // Closing notifies the other side; the cause does not matter to a proxy.
    socket.on('error', () => {});
  };
  const server = createServer({ allowHalfOpen: true }, (near) => {
    keep(near);
    void targetOf(near).then((target) => {
      if (target === undefined) return near.destroy();
      const far = connect({ ...target, allowHalfOpen: true });
      keep(far);
      const pair = createPair(near, far, passed);
      pairs.add(pair);
      far.once('close', () => pairs.delete(pair));
      if (!isCut) pair.join();
      return undefined;
    });
  });
  server.listen(port, host);
  await once(server, 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    get isCut() {
      return isCut;
    },
    cut,
    cutAfter(bytes) {
      bytesLeft = bytes;
    },
    drop() {
      pairs.clear();
      for (const socket of open) socket.destroy();
    },
    mend() {
      isCut = false;
      bytesLeft = Number.POSITIVE_INFINITY;
      for (const pair of pairs) pair.join();
    },
    async close() {
      const closed = once(server, 'close');
      server.close();
      for (const socket of open) socket.destroy();
      await closed;
    },
  };
}

interface Pair {
  join(): void;
  part(): void;
}

function createPair(near: Socket, far: Socket, passed: (bytes: number) => void): Pair {
  const ways = [createWay(near, far, passed), createWay(far, near, passed)];
  return {
    join() {
      for (const way of ways) way.open();
    },
    part() {
      for (const way of ways) way.close();
    },
  };
}

/** One direction. Data sent during a cut is delivered later, even if the sender has gone. */
function createWay(from: Socket, to: Socket, passed: (bytes: number) => void) {
  const held: Buffer[] = [];
  let isOpen = false;
  let hasEnded = false;
  const end = () => {
    hasEnded = true;
    if (isOpen) to.end();
  };
  from.on('data', (chunk: Buffer) => {
    if (!isOpen) return void held.push(chunk);
    to.write(chunk);
    passed(chunk.length);
  });
  from.once('end', end);
  from.once('close', end);
  return {
    open() {
      isOpen = true;
      for (const chunk of held.splice(0)) to.write(chunk);
      if (hasEnded) to.end();
    },
    close() {
      isOpen = false;
    },
  };
}

/** Reads only the first line of a connection. */
async function readTarget(near: Socket): Promise<Target | undefined> {
  let head = '';
  for (;;) {
    const byte: Buffer | null = near.read(1);
    if (byte === null) {
      if (near.readableEnded || near.destroyed) return undefined;
      await Promise.race([once(near, 'readable'), once(near, 'end'), once(near, 'close')]);
      continue;
    }
    const letter = byte.toString();
    if (letter === '\n') break;
    head += letter;
  }
  const [, host, port] = /^([\d.]+):(\d+)$/.exec(head) ?? [];
  return host === undefined ? undefined : { host, port: Number(port) };
}
