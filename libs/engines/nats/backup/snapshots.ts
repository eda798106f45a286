import { createCipheriv, createDecipheriv, randomBytes, randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline, type Readable } from 'node:stream';
import type { StreamConfig, StreamState } from '@nats-io/jetstream';
import { createInbox, type NatsConnection } from '@nats-io/transport-node';
import { natsError } from '../errors.ts';

/** Stream snapshot and restore. The NATS client has no calls for these, so this uses the JetStream API subjects. */

/** The idle timeout, in milliseconds. */
export const timeout = 30_000;

const unpackMs = 3_600_000;

/** Below any server's maximum payload. */
const chunkBytes = 128 * 1024;

/** The snapshot metadata, which a restore must send back. */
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
 * Buffers the snapshot in an unlinked file, because a server does not wait for slow object storage: 2.9 keeps sending,
 * and 2.10 gives up after two seconds. The server also deletes no messages from the stream while it sends. The file is
 * on the node's disk, so it is encrypted with a key that only this process has.
 */
export async function takeSnapshot(
  client: NatsConnection,
  stream: string,
): Promise<Described & { content: Readable }> {
  const path = join(tmpdir(), `snapshot-${randomUUID()}`);
  const file = await open(path, 'wx+', 0o600);
  const secret = ['aes-256-ctr', randomBytes(32), randomBytes(16)] as const;
  const cipher = createCipheriv(...secret);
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
        // The reader gets any error from the last stream.
        const content = pipeline(
          file.createReadStream({ start: 0 }),
          createDecipheriv(...secret),
          () => undefined,
        );
        return { config, state, content };
      }
      // A broken route drops messages. The reply subject ends in the chunk number, which reveals gaps.
      if (chunk.reply && !chunk.reply.endsWith(`.${++count}`)) throw broken(`chunk ${count} was lost`);
      // A synchronous write applies backpressure, so chunks do not pile up in memory.
      appendFileSync(file.fd, cipher.update(chunk.data));
      chunk.respond();
    }
    throw broken('timed out before the last chunk');
  } catch (error) {
    await file.close();
    throw error;
  } finally {
    clearTimeout(silence);
    chunks.unsubscribe();
  }
}

/** The stream must not exist yet. */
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
  // If another server dies during the restore, only this timeout reveals it.
  const { error } = (await client.request(subject, '', { timeout: unpackMs })).json<Reply>();
  if (error) throw natsError('NATS_SNAPSHOT_REFUSED', `${name}: ${error.description}`);
}
