import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import type { StreamConfig, StreamState } from '@nats-io/jetstream';
import { createInbox, type NatsConnection } from '@nats-io/transport-node';
import { natsError } from '../errors.ts';

/** The snapshot of one stream, out of a server and into one. NATS' client has no calls for that, so these are its API's subjects. */

/** How long a server may be silent, in milliseconds. */
export const timeout = 30_000;

/** How long it may take to unpack a stream, in milliseconds. */
const unpackMs = 3_600_000;

/** So much is sent at once, in bytes: less than any server's largest message. */
const chunkBytes = 128 * 1024;

/** What a server says of a snapshot, and wants to hear again with it. */
export interface Described {
  config: StreamConfig;
  state: StreamState;
}

interface Reply {
  error?: { description: string };
}

async function ask<Body>(client: NatsConnection, subject: string, body: object): Promise<Body> {
  const reply = (await client.request(subject, JSON.stringify(body), { timeout })).json<Body & Reply>();
  if (reply.error) throw natsError('NATS_COPY_BROKEN', `${subject}: ${reply.error.description}`);
  return reply;
}

/**
 * Takes a snapshot. It goes through a file without a name, because a server does not wait for a slow store: 2.9 sends on, and 2.10
 * gives up after two seconds. And it deletes no message of the stream while it sends.
 */
export async function takeSnapshot(
  client: NatsConnection,
  stream: string,
): Promise<Described & { content: Readable }> {
  const path = join(tmpdir(), `snapshot-${randomUUID()}`);
  const file = await open(path, 'wx+', 0o600);
  const inbox = createInbox();
  const chunks = client.subscribe(inbox);
  const silence = setTimeout(() => chunks.unsubscribe(), timeout);
  const broken = (why: string) => natsError('NATS_COPY_BROKEN', `the snapshot of ${stream}: ${why}`);
  try {
    await rm(path);
    const { config, state } = await ask<Described>(client, `$JS.API.STREAM.SNAPSHOT.${stream}`, {
      deliver_subject: inbox,
    });
    let count = 0;
    for await (const chunk of chunks) {
      silence.refresh();
      if (chunk.data.length === 0) {
        if ((chunk.headers?.code ?? 0) >= 300) throw broken(chunk.headers?.description ?? '');
        return { config, state, content: file.createReadStream({ start: 0 }) };
      }
      // Servers lose messages when a route between them breaks. The subject for the answer ends in the number of the chunk.
      if (chunk.reply && !chunk.reply.endsWith(`.${++count}`)) throw broken(`chunk ${count} was lost`);
      // Nothing more is read from the server meanwhile, so nothing piles up in memory.
      appendFileSync(file.fd, chunk.data);
      chunk.respond();
    }
    throw broken('it has no end');
  } catch (error) {
    await file.close();
    throw error;
  } finally {
    clearTimeout(silence);
    chunks.unsubscribe();
  }
}

/** Makes a stream of a snapshot. There must be none of its name. */
export async function restoreSnapshot(
  client: NatsConnection,
  described: Described,
  content: Readable,
): Promise<void> {
  const { name } = described.config;
  const { deliver_subject: subject } = await ask<{ deliver_subject: string }>(
    client,
    `$JS.API.STREAM.RESTORE.${name}`,
    described,
  );
  for await (const block of content as AsyncIterable<Buffer>)
    for (let start = 0; start < block.length; start += chunkBytes) {
      const reply = await client.request(subject, block.subarray(start, start + chunkBytes), { timeout });
      if (reply.data.length > 0) throw natsError('NATS_COPY_BROKEN', `${name}: ${reply.string()}`);
    }
  // A server that ends meanwhile may not be the one of this connection, and then nobody tells.
  const { error } = (await client.request(subject, '', { timeout: unpackMs })).json<Reply>();
  if (error) throw natsError('NATS_SNAPSHOT_REFUSED', `${name}: ${error.description}`);
}
