import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { QuorateError } from '../errors/catalogue.ts';
import { inMebibytes, limits } from './limits.ts';

/**
 * Limits what a call reads from servers, whichever driver it uses. Node announces every client socket, and the asynchronous
 * context tells which call has opened it. A socket that TLS or HTTP/2 has taken over emits no data but still counts its bytes,
 * so a timer reads the counts. Sockets that are opened outside such a call, as those of a backup, have no limit.
 */

export interface ReadLimit {
  /** For each connection. */
  maxBytes?: number;
  /** What the error calls the limit. */
  name?: string;
  /** Aborted when the call is given up. Its connections are then closed, and so is each one that it opens later. */
  abandoned?: AbortSignal;
}

interface Call extends Required<Omit<ReadLimit, 'abandoned'>> {
  abandoned: AbortSignal[];
  isRunning: boolean;
  /** Why one of its connections was closed. */
  exceeded?: QuorateError;
}

interface Reading {
  call: Call;
  /** The socket's counts at the last check. */
  bytesRead: number;
  bytesWritten: number;
  /** What it had read before the bytes that count. */
  earlierBytes: number;
}

/** A connection can exceed its limit by what arrives in this time. */
const checkEveryMs = 10;

const currentCall = new AsyncLocalStorage<Call | undefined>();
const readings = new Map<Socket, Reading>();
let runningCalls = 0;
let timer: NodeJS.Timeout | undefined;

subscribe('net.client.socket', (message) => {
  const call = currentCall.getStore();
  if (!call) return;
  const { socket } = message as { socket: Socket };
  readings.set(socket, { call, bytesRead: 0, bytesWritten: 0, earlierBytes: 0 });
  socket.once('close', () => readings.delete(socket));
  // The message comes from within `connect`, which would revive a destroyed socket.
  if (whyAbandoned(call)) process.nextTick(checkAll);
  scheduleCheck();
});

/** If `run` rejects after one of its connections has exceeded the limit, the error is ANSWER_TOO_LARGE. */
export async function withReadLimit<Result>(
  { maxBytes = limits.connectionBytes, name = 'a connection', abandoned }: ReadLimit,
  run: () => Promise<Result>,
): Promise<Result> {
  const outer = currentCall.getStore()?.abandoned ?? [];
  const call: Call = {
    maxBytes,
    name,
    abandoned: abandoned ? [...outer, abandoned] : outer,
    isRunning: true,
  };
  abandoned?.addEventListener('abort', checkAll, { once: true });
  runningCalls++;
  scheduleCheck();
  try {
    return await currentCall.run(call, run);
  } catch (error) {
    // Drivers report a closed connection in their own words.
    throw call.exceeded ?? error;
  } finally {
    // Several short calls can use a pooled connection between two checks.
    for (const [socket, reading] of readings) count(socket, reading);
    call.isRunning = false;
    runningCalls--;
  }
}

/** For Quorate's own connections, which a call may happen to open, and which all calls share. */
export const withoutReadLimit = <Result>(run: () => Result): Result => currentCall.run(undefined, run);

const whyAbandoned = ({ abandoned }: Call): Error | undefined =>
  abandoned.find(({ aborted }) => aborted)?.reason;

/** An idle process is not woken. */
function scheduleCheck(): void {
  if (timer || runningCalls === 0 || readings.size === 0) return;
  timer = setTimeout(() => {
    timer = undefined;
    checkAll();
    scheduleCheck();
  }, checkEveryMs).unref();
}

function checkAll(): void {
  let totalBytes = 0;
  let largest: { socket: Socket; call: Call; bytes: number } | undefined;
  for (const [socket, reading] of readings) {
    const { call } = reading;
    const bytes = count(socket, reading);
    const abandonment = whyAbandoned(call);
    if (abandonment) close(socket, abandonment);
    else if (bytes > call.maxBytes) refuse(socket, call, call.name, call.maxBytes);
    else {
      totalBytes += bytes;
      if (bytes > (largest?.bytes ?? 0)) largest = { socket, call, bytes };
    }
  }
  if (largest && totalBytes > limits.allConnectionsBytes)
    refuse(largest.socket, largest.call, 'all connections together', limits.allConnectionsBytes);
}

/** A pooled connection outlives the call that has opened it, and serves later ones. Each of its answers then counts alone. */
function count(socket: Socket, reading: Reading): number {
  const { bytesRead, bytesWritten } = socket;
  const hasNewRequest = bytesWritten !== reading.bytesWritten;
  if (!reading.call.isRunning && hasNewRequest) reading.earlierBytes = reading.bytesRead;
  reading.bytesRead = bytesRead;
  reading.bytesWritten = bytesWritten;
  return bytesRead - reading.earlierBytes;
}

function refuse(socket: Socket, call: Call, name: string, maxBytes: number): void {
  const detail = `${socket.remoteAddress} has exceeded the limit of ${inMebibytes(maxBytes)} for ${name}`;
  call.exceeded = new QuorateError('ANSWER_TOO_LARGE', detail);
  close(socket, call.exceeded);
}

function close(socket: Socket, reason: Error): void {
  readings.delete(socket);
  // An error without a listener would end the process.
  socket.on('error', () => undefined).destroy(reason);
}
