import type { Log } from '../service/log.ts';
import { type Connection, openConnection } from './connection.ts';
import { parseEvent } from './envelope.ts';
import { copiedHeader } from './handling.ts';
import { publish } from './publish.ts';
import { type ReadMessage, read } from './read.ts';
import { nameOf, type StreamName, type StreamPolicy } from './streams.ts';

/** Moves what a standby has recorded to the main NATS. Its methods throw BUS_UNREACHABLE. */
export interface HistoryMove extends AsyncDisposable {
  /** Copies the messages that it has not copied yet, in their order. */
  copy(): Promise<void>;
  /** Deletes the standby's streams. */
  forget(): Promise<void>;
}

const streams = Object.keys(nameOf) as StreamName[];

/** `signal` limits the wait for both servers. */
export async function openHistoryMove(options: {
  from: string;
  to: string;
  /** The login of both servers. */
  user?: string | undefined;
  password?: string | undefined;
  streams: StreamPolicy;
  log: Log;
  signal: AbortSignal;
}): Promise<HistoryMove> {
  await using opened = new AsyncDisposableStack();
  const open = async (url: string) =>
    opened.adopt(await openConnection({ ...options, url, name: 'standby' }), (each) => each.close());
  const [from, to] = [await open(options.from), await open(options.to)];
  const { signal } = new AbortController();
  const known = await lastObjects(to, signal);
  const copied = new Map<StreamName, ReadMessage>();
  const connections = opened.move();
  return {
    async copy() {
      for (const stream of streams) {
        const last = copied.get(stream);
        for await (const message of read(from, { stream, ...(last && { since: last.time }), signal })) {
          if (last && message.sequence <= last.sequence) continue;
          const text = stream === 'events' ? newsIn(message, known) : message.payload;
          const { 'Nats-Msg-Id': id, ...own } = message.headers;
          const headers = { ...own, [copiedHeader]: 'true' };
          if (text !== undefined)
            await publish(to, {
              subject: message.subject,
              payload: Buffer.from(text),
              headers,
              ...(id && { id }),
            });
          copied.set(stream, message);
        }
      }
    },
    async forget() {
      for (const stream of streams) await from.answer(from.manager.streams.delete(nameOf[stream]));
    },
    [Symbol.asyncDispose]: () => connections.disposeAsync(),
  };
}

type Known = Map<string, { uid?: string; resourceVersion?: string }>;

async function lastObjects(connection: Connection, signal: AbortSignal): Promise<Known> {
  const known: Known = new Map();
  for await (const { subject, payload } of read(connection, { stream: 'events', lastOnly: true, signal })) {
    const parsed = parseEvent(payload);
    if (!parsed.ok) continue;
    const { uid = '', resourceVersion = '' } = parsed.event.data.metadata;
    known.set(subject, { uid, resourceVersion });
  }
  return known;
}

/** The standby's watcher started with an empty stream, so it reported every object as added. */
function newsIn({ subject, payload }: ReadMessage, known: Known): string | undefined {
  const parsed = parseEvent(payload);
  if (!parsed.ok || parsed.event.type !== 'io.quorate.kube.added') return payload;
  const [before, { uid, resourceVersion }] = [known.get(subject), parsed.event.data.metadata];
  if (!before || before.uid !== uid) return payload;
  if (before.resourceVersion === resourceVersion) return undefined;
  return JSON.stringify({ ...parsed.event, type: 'io.quorate.kube.modified' });
}
