import { randomBytes, randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { machine } from '../toolchain/find.ts';
import type { ProcessDefinition } from './managed.ts';

/** The server listens only on loopback. */
export interface ServerPlace {
  program: string;
  port: number;
  /** For its data. */
  dir: string;
  configPath: string;
  logPath: string;
  environment: Record<string, string | undefined>;
}

/** Every user and sandbox pod of the machine reaches loopback and reads command lines, so each server gets a password, in a file. */
export async function writeLogin(server: 'nats' | 'redis', configPath: string): Promise<string> {
  const password = randomBytes(32).toString('hex');
  const config =
    server === 'nats'
      ? `authorization { user: quorate, password: "${password}" }`
      : `requirepass ${password}`;
  await writeFile(configPath, `${config}\n`, { mode: 0o600 });
  // As a URL has it.
  return `${server === 'nats' ? 'quorate' : ''}:${password}`;
}

/** nats-server with JetStream. */
export function natsServer({ program, port, dir, configPath, ...rest }: ServerPlace): ProcessDefinition {
  return {
    name: 'nats-server',
    command: boundToUs([
      program,
      '--addr',
      '127.0.0.1',
      '--port',
      String(port),
      '--jetstream',
      '--store_dir',
      dir,
      '--config',
      configPath,
    ]),
    ready: (_child, ended) => untilGreeted(port, '', 'INFO ', ended),
    ...rest,
  };
}

/** redis-server without persistence: its content can be rebuilt from the Kubernetes API. */
export function redisServer({ program, port, dir, configPath, ...rest }: ServerPlace): ProcessDefinition {
  const storeNothing = ['--save', '', '--appendonly', 'no'];
  return {
    name: 'redis-server',
    command: boundToUs([
      program,
      configPath,
      ...['--bind', '127.0.0.1', '--port', String(port), '--dir', dir],
      ...['--protected-mode', 'yes', '--hz', '1', ...storeNothing],
    ]),
    ready: (_child, ended) => untilGreeted(port, 'PING\r\n', '-NOAUTH', ended),
    ...rest,
  };
}

/** The kernel terminates this command when its parent exits. setpriv is part of util-linux. */
function boundToUs(command: [string, ...string[]]): [string, ...string[]] {
  const setpriv = '/usr/bin/setpriv';
  return machine.isProgram(setpriv) ? [setpriv, '--pdeathsig', 'TERM', '--', ...command] : command;
}

const answerTimeoutMs = 15_000;

/** Waits until the port responds to `send` with a reply that starts with `expect`. */
async function untilGreeted(port: number, send: string, expect: string, ended: AbortSignal): Promise<void> {
  const signal = AbortSignal.any([ended, AbortSignal.timeout(answerTimeoutMs)]);
  while (!(await greets(port, send, expect))) {
    if (signal.aborted) throw new Error(`no response on port ${port}`);
    await sleep(10);
  }
  // The reply may come from another server that took the port first.
  if (ended.aborted) throw new Error(`port ${port} is taken`);
}

function greets(port: number, send: string, expect: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => socket.write(send));
    const finish = (answer: boolean) => {
      socket.destroy();
      resolve(answer);
    };
    socket.setTimeout(1_000, () => finish(false));
    socket.once('data', (data) => finish(data.toString().startsWith(expect)));
    // Nothing listens yet. The caller retries.
    socket.once('error', () => finish(false));
    socket.once('close', () => finish(false));
  });
}

/**
 * A currently free port on 127.0.0.1. It is below the NodePort range (30000) and Linux's ephemeral range (32768), so no
 * outgoing connection takes it before the server starts.
 */
export async function freePort(): Promise<number> {
  const port = randomInt(10_000, 30_000);
  return (await isFree(port)) && (await reserve(port)) ? port : freePort();
}

/**
 * A port looks free until its server has started, and while that restarts. So this process holds the UDP port of the same
 * number until it exits, and no other call of `freePort` on this machine returns it.
 */
const reserve = (port: number): Promise<boolean> =>
  new Promise((resolve, reject) => {
    const socket = createSocket('udp4');
    socket.once('error', (error: NodeJS.ErrnoException) => {
      socket.close();
      if (error.code === 'EADDRINUSE') resolve(false);
      else reject(error);
    });
    socket.bind(port, '127.0.0.1', () => {
      socket.unref();
      resolve(true);
    });
  });

const isFree = (port: number): Promise<boolean> =>
  new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE') resolve(false);
      else reject(error);
    });
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
