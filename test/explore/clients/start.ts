import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { Calls, Message } from './main.ts';
import type { Report } from './writer.ts';

export interface Client {
  call<Name extends keyof Calls>(name: Name, ...args: Parameters<Calls[Name]>): ReturnType<Calls[Name]>;
  stop(): void;
}

/** The command that follows it resolves names by the files `resolv.conf` and `hosts` in `folder`. */
export const resolvingBy = (folder: string): string[] => [
  ...[process.env['BWRAP'] ?? 'bwrap', '--dev-bind', '/', '/'],
  ...['resolv.conf', 'hosts'].flatMap((file) => ['--ro-bind', join(folder, file), `/etc/${file}`]),
];

/** Without the rest, no driver finds a proxy or a login of this machine's user. */
export function environment(): NodeJS.ProcessEnv {
  const { PATH, KUBE_RUN, KUBE_CACHE, NODE_COMPILE_CACHE } = process.env;
  return { PATH, KUBE_RUN, KUBE_CACHE, NODE_COMPILE_CACHE };
}

/** Starts main.ts. `launcher` runs it elsewhere. */
export function startClient(
  engine: string,
  folder: string,
  onReport: (report: Report) => void,
  launcher: string[] = [],
): Client {
  const [program = '', ...args] = [
    ...[...launcher, ...resolvingBy(folder)],
    ...[process.execPath, '--no-warnings', join(import.meta.dirname, 'main.ts'), engine],
  ];
  const env = environment();
  // In a session of its own, it gets its own share of busy CPUs. It ends when the channel closes.
  const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'inherit', 'ipc'], env, detached: true });
  const waiting = new Map<number, PromiseWithResolvers<unknown>>();
  let lastId = 0;
  child.on('message', (message: Message) => {
    if ('report' in message) return onReport(message.report);
    const { id, result, error } = message;
    if (error === undefined) waiting.get(id)?.resolve(result);
    else waiting.get(id)?.reject(new Error(error));
    waiting.delete(id);
  });
  child.on('disconnect', () => {
    for (const { reject } of waiting.values()) reject(new Error('the client has ended'));
  });
  return {
    call(call, ...given) {
      const answer = Promise.withResolvers<unknown>();
      waiting.set(++lastId, answer);
      child.send({ id: lastId, call, args: given }, (error) => error && answer.reject(error));
      return answer.promise as never;
    },
    stop: () => child.connected && child.disconnect(),
  };
}
