import { JetStreamApiError } from '@nats-io/jetstream';
import { headers as createHeaders } from '@nats-io/transport-node';
import { messageOf, QuorateError } from '../errors/catalogue.ts';
import { type Connection, requestTimeoutMs, unreachable } from './connection.ts';
import { deadSubject } from './subjects.ts';

/** Reserved for headers, out of the server's maximum payload. */
const headerReserveBytes = 4096;
const deadLetterLimitBytes = 256 * 1024;

/** Headers of a message in DEAD. */
export const deadHeaders = {
  reason: 'Quorate-Reason',
  detail: 'Quorate-Detail',
  subject: 'Quorate-Subject',
  /** The original size, if the payload was truncated. */
  fullBytes: 'Quorate-Full-Bytes',
} as const;

export interface DeadLetter {
  /** A few words joined by dashes, e.g. `not-json`; a part of the subject in DEAD. */
  reason: string;
  detail?: string;
  /** The original subject. */
  subject: string;
  payload: Uint8Array | string;
}

/**
 * Stores a message once per ID. BUS_TOO_LARGE is not retryable. After BUS_UNREACHABLE it may or may not be stored, so
 * retry with the same ID.
 */
export async function publish(
  connection: Connection,
  message: { subject: string; payload: Uint8Array; id?: string; headers?: Record<string, string> },
): Promise<'stored' | 'duplicate'> {
  const { subject, payload, id } = message;
  const limitBytes = (connection.nats.info?.max_payload ?? Number.POSITIVE_INFINITY) - headerReserveBytes;
  if (payload.length > limitBytes) throw tooLarge(subject, payload.length, limitBytes);
  if (!connection.connected()) throw unreachable(new Error('no connection'));
  const headers = createHeaders();
  for (const [name, value] of Object.entries(message.headers ?? {})) headers.set(name, value);
  const send = async () => {
    const { duplicate } = await connection.answer(
      connection.jetstream.publish(subject, payload, {
        headers,
        timeout: requestTimeoutMs,
        ...(id === undefined ? {} : { msgID: id }),
      }),
    );
    connection.refusal.end();
    return duplicate ? 'duplicate' : 'stored';
  };
  try {
    return await send();
  } catch (error) {
    if (error instanceof JetStreamApiError && error.code === messageTooLarge) {
      throw tooLarge(subject, payload.length, limitBytes);
    }
    if (!connection.connected()) throw unreachable(error);
    // No responders: the stream is probably missing.
    await connection.verify();
    try {
      return await send();
    } catch (again) {
      if (again instanceof JetStreamApiError) connection.refusal.begin(messageOf(again));
      throw unreachable(again);
    }
  }
}

/** JSMessageSizeExceedsMaximumErr of the server. */
const messageTooLarge = 10054;

function tooLarge(subject: string, sizeBytes: number, limitBytes: number): QuorateError {
  return new QuorateError('BUS_TOO_LARGE', `${sizeBytes} bytes on ${subject}`, {
    subject,
    sizeBytes,
    limitBytes,
  });
}

/** Dead-letters a message. Throws BUS_UNREACHABLE. */
export async function deadLetter(connection: Connection, letter: DeadLetter): Promise<void> {
  const { reason, subject } = letter;
  const full = typeof letter.payload === 'string' ? new TextEncoder().encode(letter.payload) : letter.payload;
  const payload = full.subarray(0, deadLetterLimitBytes);
  // A header is one line of printable characters.
  const detail = (letter.detail ?? '').replace(/[^\x20-\x7e]+/g, ' ').slice(0, 1000);
  await publish(connection, {
    subject: deadSubject(reason),
    payload,
    headers: {
      [deadHeaders.reason]: reason,
      [deadHeaders.subject]: subject,
      ...(detail === '' ? {} : { [deadHeaders.detail]: detail }),
      ...(payload.length < full.length ? { [deadHeaders.fullBytes]: String(full.length) } : {}),
    },
  });
  connection.countDeadLetters();
  connection.log.warn({ reason, subject, detail }, 'a message was moved to the stream DEAD');
}
