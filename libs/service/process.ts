import { messageOf, QuorateError } from '../errors/catalogue.ts';
import { exitNow, exitWhenIdle } from './exit.ts';
import { createLog, type Log } from './log.ts';

export interface ProcessContext {
  log: Log;
  /** Aborted when the process is asked to stop: SIGINT, SIGTERM, or the end of the parent that forked it. */
  signal: AbortSignal;
}

/**
 * Runs this process: `main` works until its signal is aborted, then cleans up and returns.
 * A second signal ends the process at once. Exit code 0 after a clean stop, 1 after an error, which is logged
 * in one line.
 */
export async function runProcess(
  name: string,
  main: (context: ProcessContext) => Promise<void>,
  exit: (code: number) => void = exitWhenIdle,
): Promise<void> {
  const log = createLog(name);
  const stop = new AbortController();
  const onSignal = () => {
    if (stop.signal.aborted) exitNow(1);
    stop.abort();
  };
  process.on('SIGINT', onSignal);
  process.on('SIGTERM', onSignal);
  process.on('disconnect', onSignal);
  try {
    await main({ log, signal: stop.signal });
    exit(0);
  } catch (error) {
    // Stopping while waiting for a server is not an error.
    if (stop.signal.aborted) return exit(0);
    const named =
      error instanceof QuorateError ? { code: error.code, help: error.help, ...error.fields } : { error };
    log.error({ ...named, reason: messageOf(error) }, 'service stopped');
    exit(1);
  }
}
