import { spawn } from 'node:child_process';
import type { TestContext } from 'node:test';
import { compileCache } from '../../libs/service/cache.ts';
import { endChild, hasExited } from './child.ts';
import { descendantsOf, pidOf } from './processes.ts';
import { until } from './wait.ts';

/** A service as a process of its own, with its HTTP port; it ends with the test. */
export interface ServiceProcess {
  /** `undefined` if the service does not respond. */
  get(path: string): Promise<{ status: number; text: string } | undefined>;
  /** Stops it gracefully; resolves to its exit code or signal. */
  stop(): Promise<number | NodeJS.Signals | null>;
  /** Sends a signal to it, e.g. SIGKILL or SIGSTOP, and waits for nothing. */
  kill(signal: NodeJS.Signals): void;
  /** The lines of its log. */
  log(): { msg: string; level: string; httpPort?: number; instance?: string; [field: string]: unknown }[];
}

export function startService(
  t: TestContext,
  [program = '', ...args]: string[],
  environment: Record<string, string | undefined>,
  cwd?: string,
): ServiceProcess {
  const env = { NODE_COMPILE_CACHE: compileCache(), ...environment, QUORATE_HTTP_PORT: '0' };
  const child = spawn(program, args, { env, cwd, stdio: ['ignore', 'ignore', 'pipe'] });
  let output = '';
  child.stderr.on('data', (chunk) => {
    output += chunk;
  });
  const ended = new Promise<number | NodeJS.Signals | null>((resolve) =>
    child.once('exit', (code, signal) => resolve(code ?? signal)),
  );
  t.after(() => endChild(child, 'SIGKILL'));
  const log: ServiceProcess['log'] = () => {
    const lines = output.slice(0, output.lastIndexOf('\n') + 1).split('\n');
    const other = lines.find((line) => line !== '' && !line.startsWith('{'));
    if (other !== undefined) throw new Error(`not a line of a log: ${other}`);
    return lines.filter((line) => line !== '').map((line) => JSON.parse(line));
  };
  return {
    log,
    kill: (signal) => void child.kill(signal),
    async get(path) {
      const port = await until(
        'the log names the port',
        () => {
          if (hasExited(child)) throw new Error(`the service ended: ${output}`);
          return log().find(({ httpPort }) => httpPort !== undefined)?.httpPort;
        },
        60_000,
      );
      try {
        const reply = await fetch(`http://127.0.0.1:${port}${path}`);
        return { status: reply.status, text: await reply.text() };
      } catch {
        // It has ended, or is just ending.
        return undefined;
      }
    },
    stop() {
      // Signal the service itself: its wrapper would just die.
      const contained = descendantsOf(pidOf(child)).at(-1);
      if (contained === undefined) child.kill('SIGTERM');
      else process.kill(contained.pid, 'SIGTERM');
      return ended;
    },
  };
}
