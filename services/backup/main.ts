import { writeFileSync } from 'node:fs';
import { messageWithHelp, QuorateError } from '../../libs/errors/catalogue.ts';
import { type Failed, runsUntilStopped } from '../../libs/members/backup/job.ts';
import { exitWhenIdle } from '../../libs/service/exit.ts';
import { runProcess } from '../../libs/service/process.ts';
import { version } from '../../libs/service/version.ts';
import { followProxy } from '../../libs/store/proxy.ts';
import { commands } from './commands.ts';
import { stopServingProgress } from './progress.ts';
import { collectIncrementally, collectInOneStep } from './runtime.ts';

/** The entrypoint of backup and restore pods. It runs one of `commands`, and reports in the termination message. */

const terminationLog = '/dev/termination-log';

const [, , name = ''] = process.argv;

let hasFailed = false;

async function run(signal: AbortSignal): Promise<void> {
  try {
    const command = commands[name];
    if (!command) throw new QuorateError('CONFIG_INVALID', `unknown command ${name}`);
    collectInOneStep();
    followProxy();
    const result = await command(signal);
    if (result) writeFileSync(terminationLog, JSON.stringify(result));
  } catch (error) {
    if (signal.aborted && runsUntilStopped(name)) return;
    hasFailed = true;
    writeFileSync(terminationLog, failureMessage(error));
    throw error;
  } finally {
    stopServingProgress();
    collectIncrementally();
  }
}

/** A reconcile parses the message of a job pod. That of an init container is for users. */
function failureMessage(error: unknown): string {
  const known = error instanceof QuorateError ? error : undefined;
  const { deleted } = Object(error) as Partial<Failed>;
  const failed: Failed = {
    ...(deleted && { deleted }),
    code: known?.code ?? 'UNEXPECTED',
    message: messageWithHelp(error).slice(0, deleted ? 1000 : 2000),
    retryable: known?.retryable ?? true,
  };
  return name === 'fetch' || name === 'settle' ? failed.message : JSON.stringify(failed);
}

/** An interrupted job must not look successful. */
const exit = (code: number): void => exitWhenIdle(hasFailed ? 1 : code);

if (name === '--version') console.log(version);
else await runProcess('backup', ({ signal }) => run(signal), exit);
