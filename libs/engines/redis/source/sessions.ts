import { isIP, type Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { Redis, type RedisOptions } from 'ioredis';
import {
  type BackupAccess,
  messageOf,
  QuorateError,
  type SourceLink,
  type SourceServer,
  sourceTls,
  writeTogether,
} from '../../../sdk/internal/engine.ts';
import { ownClientName } from '../client/client-sessions.ts';
import { errorOf, redisError } from '../errors.ts';
import { portFor } from '../ports.ts';

/** Connections of the source pod and of comparisons. None outlasts its task, because a Service may move to another server. */

export interface Session {
  call<Reply = unknown>(command: string, ...args: (string | number | Buffer)[]): Promise<Reply>;
  /** As `call`, with strings as bytes. */
  callBuffer<Reply = unknown>(command: string, ...args: (string | number | Buffer)[]): Promise<Reply>;
  socket: Socket;
}

const timeoutMs = 5000;

export function sourceServer({ server }: Pick<SourceLink, 'server'>): SourceServer {
  if (!server) throw new QuorateError('CONFIG_INVALID', 'spec.source.host is missing');
  return server;
}

export const tlsOf = ({ host, tls }: SourceServer): ConnectionOptions | undefined =>
  tls && { ...sourceTls(tls), ...(isIP(host) === 0 && { servername: host }) };

/** Redis quotes the arguments of a command that it does not know. */
export const withoutPassword = (text: string, password: string | undefined): string =>
  password ? text.replaceAll(password, '***') : text;

export type SessionOptions = Pick<
  RedisOptions,
  'host' | 'port' | 'tls' | 'username' | 'password' | 'connectionName'
>;

export function sourceOptions(link: Pick<SourceLink, 'server'>): SessionOptions {
  const server = sourceServer(link);
  const { host, port, username, password } = server;
  const tls = tlsOf(server);
  const login = password && { password, ...(username && { username }) };
  return { host, port, connectionName: ownClientName, ...(tls && { tls }), ...login };
}

export function memberOptions({ password, tls }: BackupAccess, host: string | undefined): SessionOptions {
  if (host === undefined) throw redisError('REDIS_UNREACHABLE', 'the cluster has no primary');
  const secure = tls && { tls: { ca: tls.authority, servername: host } };
  return {
    host,
    port: portFor(tls !== undefined),
    connectionName: ownClientName,
    ...secure,
    ...(password && { password }),
  };
}

type Run<Result> = (session: Session) => Promise<Result>;

export const atSource = <Result>(link: Pick<SourceLink, 'server'>, run: Run<Result>): Promise<Result> =>
  using(sourceOptions(link), run);

export const atMember = <Result>(
  link: SourceLink,
  host: string | undefined,
  run: Run<Result>,
): Promise<Result> => using(memberOptions(link.access(), host), run);

async function using<Result>(options: SessionOptions, run: Run<Result>): Promise<Result> {
  const ended = new AbortController();
  try {
    return await run(await connect(options, ended.signal));
  } finally {
    ended.abort();
  }
}

/** The signal closes it. */
export async function connect(options: SessionOptions, signal: AbortSignal): Promise<Session> {
  signal.throwIfAborted();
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
  signal.addEventListener('abort', () => redis.disconnect());
  // At maxclients, the server sends an error and closes. A second write of the handshake would fail before the error is read.
  writeTogether(redis);
  await redis.connect().catch(failing('connecting to'));
  return {
    call: <Reply>(command: string, ...args: (string | number | Buffer)[]) =>
      redis.call(command, ...args).catch(failing(`${command} on`)) as Promise<Reply>,
    callBuffer: <Reply>(command: string, ...args: (string | number | Buffer)[]) =>
      redis.callBuffer(command, ...args).catch(failing(`${command} on`)) as Promise<Reply>,
    socket: redis.stream,
  };
}
