import { type JetStreamClient, type JetStreamManager, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { messageOf, messageWithHelp, QuorateError } from '../errors/catalogue.ts';
import { type ServerAccess, shownUrl } from '../service/access.ts';
import { backoffMs, nextTickMs, wait } from '../service/backoff.ts';
import type { Log } from '../service/log.ts';
import { createOutage, type Outage } from '../service/outage.ts';
import { connectionOptions } from './access.ts';
import { ensureStreams, type StreamPolicy } from './streams.ts';

const retry = { baseMs: 100, capMs: 5000 };
/** How often an idle process verifies the streams. It also does so after every error or reconnect. */
const checkIntervalMs = 30_000;
/** Time for the server to finish deleting a stream before it is recreated. */
const settleMs = 500;
export const requestTimeoutMs = 5000;

/** A reconnecting connection and its streams. The client library's objects do not leave libs/bus. */
export interface Connection {
  readonly nats: NatsConnection;
  readonly jetstream: JetStreamClient;
  readonly manager: JetStreamManager;
  readonly log: Log;
  /** Whether the server responds and the streams exist. */
  connected(): boolean;
  /** The server is reachable but stores nothing, because it is full. */
  readonly refusal: Outage;
  /** Counts how often the streams were lost. Acknowledge a message only in the generation it came in. */
  generation(): number;
  /**
   * Throws BUS_UNREACHABLE as soon as the connection drops. The reply cannot arrive on the next connection, and waiting
   * for the timeout would delay later requests.
   */
  answer<Reply>(reply: Promise<Reply>): Promise<Reply>;
  /** Checks the streams now and repairs what is missing; throws BUS_UNREACHABLE. */
  verify(): Promise<void>;
  onRestored(listener: () => void): () => void;
  /** The server may have restarted. */
  onReconnected(listener: () => void): () => void;
  countDeadLetters(): void;
  deadLetterCount(): number;
  countRedelivered(count: number): void;
  redeliveredCount(): number;
  close(): Promise<void>;
}

/** Connects and creates the streams, with retries. Throws BUS_UNREACHABLE only when aborted. */
export async function openConnection(
  options: ServerAccess & { name: string; log: Log; streams: StreamPolicy; signal: AbortSignal },
): Promise<Connection> {
  const { url, log, streams, signal } = options;
  const outage = createOutage(log, 'NATS', url);
  for (let attempt = 0; !signal.aborted; attempt++) {
    let nats: NatsConnection | undefined;
    try {
      nats = await connectOnce(options);
      const manager = await jetstreamManager(nats, { timeout: requestTimeoutMs });
      const identity = await ensureStreams(manager, streams, { isClustered: isClustered(nats) });
      outage.end();
      return keep(nats, manager, streams, identity, outage, url, log);
    } catch (error) {
      await nats?.close();
      outage.begin(messageWithHelp(error));
      await wait(backoffMs(attempt, retry), signal);
    }
  }
  throw new QuorateError('BUS_UNREACHABLE', 'stopped before it could be reached', { url: shownUrl(url) });
}

const isClustered = ({ info }: NatsConnection): boolean => info?.cluster !== undefined;

function connectOnce(options: ServerAccess & { name: string }): Promise<NatsConnection> {
  return connect({
    ...connectionOptions(options),
    name: options.name,
    timeout: requestTimeoutMs,
    maxReconnectAttempts: -1,
    // Keep retrying, because a server's wrong credentials may be corrected.
    ignoreAuthErrorAbort: true,
    // Every 0.5 to 1 s, for ever.
    reconnectDelayHandler: () => backoffMs(0, { baseMs: 1000, capMs: 1000 }),
    // Detects a dead server in 20 s instead of the default four minutes.
    pingInterval: 10_000,
    maxPingOut: 2,
    // Otherwise every request allocates two errors for stack traces that are never shown.
    noAsyncTraces: true,
  });
}

function keep(
  nats: NatsConnection,
  manager: JetStreamManager,
  streams: StreamPolicy,
  firstIdentity: string,
  outage: Outage,
  url: string,
  log: Log,
): Connection {
  const listeners = new Set<() => void>();
  const reconnected = new Set<() => void>();
  const unanswered = new Set<(reason: QuorateError) => void>();
  let identity = firstIdentity;
  let generation = 0;
  let deadLetters = 0;
  let redelivered = 0;
  let reachable = true;
  let ready = true;
  let failures = 0;
  let verifying: Promise<void> | undefined;
  let timer: NodeJS.Timeout | undefined;

  const answer = <Reply>(reply: Promise<Reply>): Promise<Reply> => {
    const { promise, resolve, reject } = Promise.withResolvers<Reply>();
    unanswered.add(reject);
    reply.then(resolve, reject).finally(() => unanswered.delete(reject));
    return promise;
  };

  const verify = (): Promise<void> => {
    verifying ??= answer(ensureStreams(manager, streams, { isClustered: isClustered(nats), settleMs }))
      .then(
        (present) => {
          ready = true;
          failures = 0;
          outage.end();
          if (present === identity) return;
          identity = present;
          generation++;
          log.warn({}, 'NATS streams were lost; recreating them and republishing the current state');
          for (const listener of listeners) listener();
        },
        (error) => {
          ready = false;
          failures++;
          if (!nats.isClosed()) outage.begin(messageWithHelp(error));
          throw unreachable(error);
        },
      )
      .finally(() => {
        verifying = undefined;
        schedule(failures === 0 ? nextTickMs(checkIntervalMs) : backoffMs(failures - 1, retry));
      });
    return verifying;
  };

  const schedule = (delayMs: number): void => {
    clearTimeout(timer);
    if (nats.isClosed()) return;
    timer = setTimeout(() => {
      if (reachable) verify().catch(() => {}); // Logged as an outage, and scheduled again.
    }, delayMs);
    timer.unref();
  };

  const followStatus = async (): Promise<void> => {
    for await (const status of nats.status()) {
      if (status.type === 'disconnect') {
        reachable = false;
        ready = false;
        outage.begin('the connection was lost');
        for (const reject of unanswered) reject(unreachable(new Error('the connection was lost')));
      } else if (status.type === 'reconnect') {
        reachable = true;
        schedule(0);
        for (const listener of reconnected) listener();
      } else if (status.type === 'error') {
        log.warn({ reason: messageOf(status.error) }, 'NATS reported an error');
      }
    }
  };
  followStatus().catch((error) =>
    log.error({ reason: messageOf(error) }, 'cannot monitor the NATS connection'),
  );
  schedule(nextTickMs(checkIntervalMs));

  return {
    nats,
    manager,
    log,
    jetstream: jetstream(nats, { timeout: requestTimeoutMs }),
    connected: () => ready && !nats.isClosed(),
    refusal: createOutage(log, 'JetStream', url),
    generation: () => generation,
    answer,
    verify,
    onRestored: (listener) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    onReconnected: (listener) => {
      reconnected.add(listener);
      return () => void reconnected.delete(listener);
    },
    countDeadLetters: () => {
      deadLetters++;
    },
    deadLetterCount: () => deadLetters,
    countRedelivered: (count) => {
      redelivered += count;
    },
    redeliveredCount: () => redelivered,
    async close() {
      clearTimeout(timer);
      if (nats.isClosed()) return;
      // Flushes pending acknowledgements, but does not wait long for a failing server.
      if (reachable) await Promise.race([nats.drain(), wait(2000)]).catch(() => {});
      await nats.close();
    },
  };
}

export function unreachable(cause: unknown): QuorateError {
  return new QuorateError('BUS_UNREACHABLE', messageOf(cause), {}, cause);
}
