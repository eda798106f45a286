import { stringify } from 'node:querystring';
import { WebSocket } from 'undici';
import type { Access } from './access.ts';
import { failureOf } from './failure.ts';

/** The exit code and combined output of a command. */
export interface ExecResult {
  exitCode: number;
  output: string;
}

/** The first byte of a message is its channel. */
const protocol = 'v4.channel.k8s.io';
const statusChannel = 3;

/** In bytes. */
const longestOutput = 64 * 1024;

/**
 * Runs a command through `pods/exec`. Resolves with `undefined` if the API server refuses the WebSocket, which gives no
 * reason. Rejects if the command cannot run, prints too much, loses its connection or is aborted.
 */
export async function runCommand(
  { server, headers, dispatcher }: Access,
  path: string,
  query: { container: string; command: string[] },
  signal: AbortSignal,
): Promise<ExecResult | undefined> {
  signal.throwIfAborted();
  const url = `${server}${path}?${stringify({ ...query, stdout: true, stderr: true })}`;
  const socket = new WebSocket(url, { protocols: [protocol], headers, dispatcher });
  socket.binaryType = 'arraybuffer';
  const ended = Promise.withResolvers<ExecResult | undefined>();
  const printed: Buffer[] = [];
  let length = 0;
  let isOpen = false;
  const onAbort = () => ended.reject(signal.reason);
  signal.addEventListener('abort', onAbort, { once: true });
  socket.addEventListener('open', () => {
    isOpen = true;
  });
  socket.addEventListener('message', ({ data }) => {
    const message = Buffer.from(data as ArrayBuffer);
    const content = message.subarray(1);
    if (message[0] === statusChannel) {
      try {
        ended.resolve({ exitCode: exitCodeOf(content, path), output: Buffer.concat(printed).toString() });
      } catch (error) {
        ended.reject(error);
      }
      return;
    }
    length += content.length;
    if (length > longestOutput)
      ended.reject(new Error(`the command prints more than ${longestOutput} bytes`));
    else printed.push(content);
  });
  const onEnd = () =>
    isOpen ? ended.reject(new Error('the connection to the command was lost')) : ended.resolve(undefined);
  socket.addEventListener('error', onEnd);
  socket.addEventListener('close', onEnd);
  try {
    return await ended.promise;
  } finally {
    signal.removeEventListener('abort', onAbort);
    socket.close();
  }
}

/** Parses the final `Status`. Throws if the command did not run. */
function exitCodeOf(content: Buffer, path: string): number {
  const text = JSON.parse(content.toString()) as {
    status?: string;
    reason?: string;
    code?: number;
    details?: { causes?: { reason?: string; message?: string }[] };
  };
  if (text.status === 'Success') return 0;
  const exitCode = text.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message;
  if (text.reason === 'NonZeroExitCode' && exitCode !== undefined) return Number(exitCode);
  throw failureOf({ status: text.code ?? 500, body: { ...text, kind: 'Status' }, request: `GET ${path}` });
}
