import { type NetConnectOpts, Socket } from 'node:net';

const memberPort = 2379;

/**
 * Routes connections to members through a local tunnel that can be cut. Each starts with its target as a `host:port`
 * line. Workers dial member IPs directly, so no setting could redirect them.
 */
export function connectThroughTunnel(tunnelPort: number): void {
  const connect = Socket.prototype.connect as (this: Socket, ...given: unknown[]) => Socket;
  Socket.prototype.connect = function (this: Socket, ...given: unknown[]): Socket {
    const options = optionsOf(given);
    if (options === undefined || Number(options.port) !== memberPort) return connect.apply(this, given);
    const { host = '127.0.0.1' } = options;
    options.host = '127.0.0.1';
    options.port = tunnelPort;
    // Prepended, so that the target line is sent first.
    this.prependOnceListener('connect', () => this.write(`${host}:${memberPort}\n`));
    connect.apply(this, given);
    return this;
  };
}

/** The options of a `connect` call. Node internally passes them in an array with the listener. */
function optionsOf([first]: unknown[]): { host?: string | undefined; port: number } | undefined {
  const options = (Array.isArray(first) ? first[0] : first) as NetConnectOpts | undefined;
  return typeof options === 'object' && 'port' in options ? options : undefined;
}
