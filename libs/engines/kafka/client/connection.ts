import type * as Kafka from '@platformatic/kafka';
import { messageOf, type TrustedName } from '../../../sdk/internal/engine.ts';
import { isKafkaError, kafkaError } from '../errors.ts';
import { refusalsIn } from './refusals.ts';
import { timeoutMs } from './requests.ts';

export type Use<Value> = (connection: Kafka.Connection, kafka: typeof Kafka) => Promise<Value>;

export const tlsOptions = (tls: TrustedName | undefined) =>
  tls ? { tls: { ca: tls.authority, servername: tls.name, ...tls.pair } } : {};

/** Loaded lazily, because the import takes a second. The main module's copies of the API codecs are deprecated. */
export const loadKafka = async (): Promise<typeof Kafka> => ({
  ...(await import('@platformatic/kafka')),
  ...(await import('@platformatic/kafka/apis')),
});

interface Login {
  username: string;
  password: string;
}

/** Does not connect yet. `limitMs` is the request timeout. */
export function connectionFor(
  kafka: typeof Kafka,
  tls: TrustedName | undefined,
  limitMs: number,
  login?: Login,
) {
  const connection = new kafka.Connection('quorate', {
    connectTimeout: timeoutMs,
    requestTimeout: limitMs,
    ...tlsOptions(tls),
    ...(login && { sasl: { mechanism: 'SCRAM-SHA-512', ...login } }),
  });
  // Pending requests receive the error.
  connection.on('error', () => undefined);
  return connection;
}

/** Runs each call on a new connection to this member. Rejects with KAFKA_UNREACHABLE or KAFKA_REFUSED. */
export const connectorFor = (ip: string, signal: AbortSignal, tls: TrustedName | undefined, login?: Login) =>
  async function at<Value>(port: number, use: Use<Value>): Promise<Value> {
    const kafka = await loadKafka();
    const connection = connectionFor(kafka, tls, timeoutMs, login);
    const { promise: aborted, reject } = Promise.withResolvers<never>();
    const abort = () => reject(signal.reason);
    signal.addEventListener('abort', abort);
    try {
      signal.throwIfAborted();
      const work = async () => {
        await connection.connect(ip, port);
        return use(connection, kafka);
      };
      return await Promise.race([work(), aborted]);
    } catch (error) {
      throw toKafkaError(ip, error);
    } finally {
      signal.removeEventListener('abort', abort);
      connection.socket?.destroy();
    }
  };

export function toKafkaError(host: string, error: unknown): unknown {
  if (isKafkaError(error, 'KAFKA_REFUSED') || isKafkaError(error, 'KAFKA_UNREACHABLE')) return error;
  const refusals = refusalsIn(error).map(({ apiId, serverErrorMessage }) => serverErrorMessage || apiId);
  if (refusals.length === 0)
    return kafkaError('KAFKA_UNREACHABLE', `${host}: ${messageOf(error)}`, {}, error);
  return kafkaError('KAFKA_REFUSED', `${host}: ${[...new Set(refusals)].join('; ')}`, {}, error);
}

export const isClosed = (error: unknown): boolean =>
  error instanceof Error && (('code' in error && error.code === 'ECONNREFUSED') || isClosed(error.cause));
