import { type Command, InvalidArgumentError } from 'commander';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { durationMs } from '../../../libs/members/spec/duration.ts';
import {
  maintenance,
  type Operation,
  pause,
  restart,
  resume,
  rotate,
  start,
  stop,
  switchover,
} from '../daily/operations.ts';
import { type RunOptions, runOperation } from '../daily/run.ts';
import { type ClusterOptions, clusterCommand, withCluster } from '../remote/cluster.ts';

const { name: example } = exampleCluster;

const helpOf = (text: string, line: string): string => `
${text}

It shows a forecast, asks for confirmation, and prints each step. Ctrl-C stops only the output.
Exit code: 0 done, 1 not done, 3 blocked.

Example:
  quorate ${line}`;

function parseLength(text: string): number {
  const ms = durationMs(text);
  if (!ms) throw new InvalidArgumentError('Use e.g. 30m or 2h.');
  return ms;
}

export function addDaily(program: Command): void {
  const add = (name: string, description: string, help: string): Command =>
    clusterCommand(program, name)
      .description(description)
      .option('--dry-run', 'show the forecast and change nothing')
      .option('-y, --yes', 'skip the confirmation prompt')
      .option('--no-wait', 'return once the resource is edited')
      .addHelpText('after', help);

  add(
    'switchover',
    'make a chosen member the primary',
    helpOf(
      'No acknowledged write is lost. It does not wait for a maintenance window.',
      `switchover ${example} ${example}-2`,
    ),
  )
    .argument('<member>', 'the pod name of the next primary')
    .action((key: string, member: string, _options, command: Command) =>
      run(key, switchover(member), command, true),
    );
  add(
    'restart',
    'restart the members one at a time',
    helpOf('The primary goes last. It does not wait for a maintenance window.', `restart ${example}`),
  ).action((key: string, _options, command: Command) => run(key, restart, command));
  add(
    'rotate',
    "replace a cluster's passwords and its CA",
    helpOf(
      'The members restart three times, one at a time. Applications must reload their binding Secret.\nA password in a Secret of your own stays, and the result names it.',
      `rotate ${example} --now`,
    ),
  )
    .option('--now', 'revoke the old credentials without waiting for applications, as after a leak')
    .action((key: string, options: { now?: true }, command: Command) =>
      run(key, rotate(options.now === true), command),
    );
  add(
    'stop',
    'delete all pods of a cluster, and keep its data',
    helpOf('It sets spec.stopped. The PVCs, passwords and CA stay.', `stop ${example}`),
  ).action((key: string, _options, command: Command) => run(key, stop, command));
  add('start', 'start a stopped cluster', helpOf('It removes spec.stopped.', `start ${example}`)).action(
    (key: string, _options, command: Command) => run(key, start, command),
  );
  add(
    'pause',
    'make Quorate leave a cluster alone',
    helpOf(
      'It sets spec.paused. The members keep running, but Quorate repairs nothing and applies no edit.',
      `pause ${example}`,
    ),
  ).action((key: string, _options, command: Command) => run(key, pause, command));
  add(
    'resume',
    'let Quorate manage a paused cluster again',
    helpOf('It removes spec.paused. The edits and repairs that have waited begin.', `resume ${example}`),
  ).action((key: string, _options, command: Command) => run(key, resume, command));
  add(
    'maintenance',
    'open a maintenance window now',
    helpOf('Whatever waits for a window of spec.maintenance starts.', `maintenance ${example} --for 2h`),
  )
    .option('--for <duration>', 'how long the window stays open (default: 1h)', parseLength)
    .action((key: string, options: { for?: number }, command: Command) =>
      run(key, maintenance(options.for ?? 3_600_000), command),
    );
}

async function run(
  text: string,
  operation: Operation,
  command: Command,
  needsPrimary = false,
): Promise<void> {
  const options = command.opts<ClusterOptions & RunOptions>();
  if (!options.yes && !options.dryRun && !process.stdin.isTTY)
    command.error('error: no terminal for the confirmation prompt; use --yes');
  await withCluster(text, options, async (cluster) => {
    const { switchesOver, resource } = cluster.engine;
    if (needsPrimary && !switchesOver)
      throw new QuorateError('COMMAND_REFUSED', `${resource.kind} has no primary that can be chosen`);
    process.exitCode = await runOperation(cluster, operation, options);
  });
}
