import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { QuorateError } from '../../../libs/errors/catalogue.ts';

/** Runs a program on this terminal, and returns its exit code. */
export async function attach(program: string, args: string[], env = process.env): Promise<number> {
  const child = spawn(program, args, { stdio: 'inherit', env });
  // A terminal sends Ctrl-C to the program too, which decides whether to end.
  const ignore = (): void => undefined;
  const end = (): void => void child.kill();
  process.on('SIGINT', ignore).on('SIGTERM', end);
  try {
    const [code, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
    return code ?? 128 + constants.signals[signal];
  } catch (error) {
    throw new QuorateError('CLIENT_MISSING', program, {}, error);
  } finally {
    process.off('SIGINT', ignore).off('SIGTERM', end);
  }
}
