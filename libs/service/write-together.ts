import type { Writable } from 'node:stream';

/** The part of a Redis client that writes. */
interface CommandWriter<Command extends unknown[]> {
  /** There is none before the first connection. */
  stream: Writable | undefined;
  sendCommand(...command: Command): unknown;
}

/** Batches the commands of one event loop tick into one socket write. */
export function writeTogether<Command extends unknown[]>(client: CommandWriter<Command>): void {
  const send = client.sendCommand.bind(client);
  client.sendCommand = (...command) => {
    const { stream } = client;
    if (stream?.writableCorked === 0) {
      stream.cork();
      setImmediate(() => stream.uncork());
    }
    return send(...command);
  };
}
