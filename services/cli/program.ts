import { basename } from 'node:path';
import { Command, CommanderError } from 'commander';
import { engineNames } from '../../libs/engines/names.ts';
import { messageOf, QuorateError } from '../../libs/errors/catalogue.ts';
import { version } from '../../libs/service/version.ts';
import { addAdopt } from './commands/adopt.ts';
import { addApply } from './commands/apply.ts';
import { addBackup } from './commands/backup.ts';
import { addCompletion, completionLines } from './commands/completion.ts';
import { addConvert } from './commands/convert.ts';
import { addCrd } from './commands/crd.ts';
import { addDaily } from './commands/daily.ts';
import { addDemote } from './commands/demote.ts';
import { addDrops } from './commands/drops.ts';
import { addEvents } from './commands/events.ts';
import { addIncidents } from './commands/incidents.ts';
import { addLogs } from './commands/logs.ts';
import { addNew } from './commands/new.ts';
import { addPlan } from './commands/plan.ts';
import { addPromote } from './commands/promote.ts';
import { addRecover } from './commands/recover.ts';
import { addReplace } from './commands/replace.ts';
import { addReplay } from './commands/replay.ts';
import { addReport } from './commands/report.ts';
import { addRestore } from './commands/restore.ts';
import { addSecure } from './commands/secure.ts';
import { addShell } from './commands/shell.ts';
import { addStatus } from './commands/status.ts';
import { addUi } from './commands/ui.ts';
import { addUp } from './commands/up.ts';
import { addUpgrade } from './commands/upgrade.ts';
import { addUsage } from './commands/usage.ts';
import { addVerify } from './commands/verify.ts';
import { addWhy } from './commands/why.ts';
import { addWorkers } from './commands/workers.ts';
import { addKubectlFlags, commandFirst } from './kubectl-flags.ts';
import { printable } from './show/screen.ts';

/** `isPlugin`: it was started as `kubectl quorate`. */
export function createProgram(isPlugin = false): Command {
  const program = new Command(isPlugin ? 'kubectl quorate' : 'quorate')
    .description('Runs stateful applications on Kubernetes, and records what it did and why.')
    .version(version)
    .helpCommand('help [command]', 'show help for a command')
    .showHelpAfterError('(--help explains the options)')
    .addHelpText(
      'after',
      `\nExample:\n  quorate up --example    from nothing to a running cluster of ${engineNames[0]}`,
    )
    .exitOverride();
  addUp(program);
  addNew(program);
  addStatus(program);
  addUi(program);
  addIncidents(program);
  addEvents(program);
  addWhy(program);
  addUsage(program);
  addWorkers(program);
  addPlan(program);
  addApply(program);
  addUpgrade(program);
  addDaily(program);
  addSecure(program);
  addAdopt(program);
  addConvert(program);
  addPromote(program);
  addDemote(program);
  addReplace(program);
  addRecover(program);
  addBackup(program);
  addRestore(program);
  addDrops(program);
  addShell(program);
  addVerify(program);
  addLogs(program);
  addReport(program);
  addReplay(program);
  addCrd(program);
  addCompletion(program);
  addKubectlFlags(program, isPlugin);
  return program;
}

/** Returns the exit code: 0 for success, 1 for an error, 2 for wrong usage. A command may set another. */
export async function runProgram([, path = '', ...given]: string[]): Promise<number> {
  const name = basename(path);
  const program = createProgram(name.startsWith('kubectl'));
  const args = name.startsWith('kubectl_complete') ? ['__complete', ...given] : given;
  try {
    if (args[0] === '__complete') console.log((await completionLines(program, args.slice(1))).join('\n'));
    else await program.parseAsync(commandFirst(args), { from: 'user' });
    return Number(process.exitCode ?? 0);
  } catch (error) {
    // Commander has already printed the message.
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
    console.error(`quorate: ${printable(messageOf(error))}`);
    if (error instanceof QuorateError) console.error(error.help);
    // An error without a code is a bug, and a report needs its stack.
    else if (error instanceof Error) console.error(error.stack);
    return Number(process.exitCode ?? 1);
  }
}
