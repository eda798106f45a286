import { isIP, type Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { Redis, type RedisOptions } from 'ioredis';
import { messageOf, QuorateError } from '../../../errors/catalogue.ts';
import type { SourceLink, SourceServer } from '../../../reconciler/source.ts';
import { errorOf, redisError } from '../errors.ts';
import { portFor } from '../ports.ts';

/** Connections of the source pod. None is kept between calls, because a Service may move to another server. */

export interface Session {
  call<Reply = unknown>(command: string, ...args: (string | number | Buffer)[]): Promise<Reply>;
  /** As `call`, with strings as bytes. */
  callBuffer<Reply = unknown>(command: string, ...args: (string | number | Buffer)[]): Promise<Reply>;
  socket: Socket;
}

const timeoutMs = 5000;

export function sourceServer({ server }: SourceLink): SourceServer {
  if (!server) throw new QuorateError('CONFIG_INVALID', 'spec.source.host is missing');
  return server;
}

export const tlsOf = ({ host, tls }: SourceServer): ConnectionOptions | undefined =>
  tls && { ...(tls.authority && { ca: tls.authority }), ...(isIP(host) === 0 && { servername: host }) };

/** Redis quotes the arguments of a command that it does not know. */
export const withoutPassword = (text: string, password: string | undefined): string =>
  password ? text.replaceAll(password, '***') : text;

export function atSource<Result>(
  link: SourceLink,
  run: (session: Session) => Promise<Result>,
): Promise<Result> {
  const server = sourceServer(link);
  const { host, port, username, password } = server;
  const tls = tlsOf(server);
  return using(
    { host, port, ...(tls && { tls }), ...(password && { password, ...(username && { username }) }) },
    run,
  );
}

export function atMember<Result>(
  link: SourceLink,
  host: string | undefined,
  run: (session: Session) => Promise<Result>,
): Promise<Result> {
  if (host === undefined) throw redisError('REDIS_UNREACHABLE', 'the cluster has no primary');
  const { password, tls } = link.access();
  const secure = tls && { tls: { ca: tls.authority, servername: host } };
  return using({ host, port: portFor(tls !== undefined), ...secure, ...(password && { password }) }, run);
}

async function using<Result>(
  options: Pick<RedisOptions, 'host' | 'port' | 'tls' | 'username' | 'password'>,
  run: (session: Session) => Promise<Result>,
): Promise<Result> {
  const redis = new Redis({
    ...options,
    // Older servers and proxies lack HELLO.
    protocol: 2,
    lazyConnect: true,
    // It would wait until a member has loaded its snapshot.
    enableReadyCheck: false,
    connectTimeout: timeoutMs,
    commandTimeout: timeoutMs,
    retryStrategy: () => null,
    maxRetriesPerRequest: 0,
    disableClientInfo: true,
  });
  // An error in the handshake closes the connection, and commands see only the close.
  let cause: Error | undefined;
  redis.on('error', (error: Error) => {
    cause ??= error;
  });
  const failing =
    (what: string) =>
    (error: Error): never => {
      const first = cause ?? error;
      const safe = Object.assign(new Error(withoutPassword(messageOf(first), options.password)), {
        name: first.name,
      });
      throw errorOf(safe, `${what} ${options.host}`);
    };
  try {
    await redis.connect().catch(failing('connecting to'));
    return await run({
      call: <Reply>(command: string, ...args: (string | number | Buffer)[]) =>
        redis.call(command, ...args).catch(failing(`${command} on`)) as Promise<Reply>,
      callBuffer: <Reply>(command: string, ...args: (string | number | Buffer)[]) =>
        redis.callBuffer(command, ...args).catch(failing(`${command} on`)) as Promise<Reply>,
      socket: redis.stream,
    });
  } finally {
    redis.disconnect();
  }
}
