import { type Command, InvalidArgumentError } from 'commander';
import { databases } from '../../../libs/engines/index.ts';
import { exampleCluster } from '../../../libs/engines/names.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import type { ClusterKey } from '../../../libs/kube/key.ts';
import { durationMs } from '../../../libs/members/spec/duration.ts';
import { maintenance, type Operation, restart, start, stop, switchover } from '../daily/operations.ts';
import { type RunOptions, runOperation } from '../daily/run.ts';
import { keysFrom, onlyKey } from '../records/keys.ts';
import { findEndpoints } from '../remote/endpoints.ts';

interface DailyOptions extends RunOptions {
  namespace?: string;
  kube?: string;
  dir: string;
}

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
    program
      .command(name)
      .description(description)
      .argument('<key>', 'the cluster, as <name>, <engine>/<name> or <engine>/<namespace>/<name>')
      .option('-n, --namespace <namespace>', 'namespace (default: from the kubeconfig)')
      .option('--dry-run', 'show the forecast and change nothing')
      .option('-y, --yes', 'skip the confirmation prompt')
      .option('--no-wait', 'return once the resource is edited')
      .option('--kube <id>', 'ID of the Kubernetes cluster (default: QUORATE_KUBE or local)')
      .option('--dir <dir>', 'directory of the "quorate up" run to use', '.quorate')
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
    'stop',
    'delete all pods of a cluster, and keep its data',
    helpOf('It sets spec.stopped. The PVCs, passwords and CA stay.', `stop ${example}`),
  ).action((key: string, _options, command: Command) => run(key, stop, command));
  add('start', 'start a stopped cluster', helpOf('It removes spec.stopped.', `start ${example}`)).action(
    (key: string, _options, command: Command) => run(key, start, command),
  );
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
  const options = command.opts<DailyOptions>();
  if (!options.yes && !options.dryRun && !process.stdin.isTTY)
    command.error('error: no terminal for the confirmation prompt; use --yes');
  const engineOf = (key: ClusterKey | undefined) => databases.find(({ name }) => name === key?.engine);
  const keys = keysFrom(text, options.namespace).filter(engineOf);
  const { kube: id, kubeconfigPath, natsUrl } = await findEndpoints(options.dir, options.kube);
  // A user who may edit a cluster may have no permissions outside its namespace.
  const kube = connectKube({
    id,
    kubeconfigPath,
    namespaces: keys.slice(0, 1).map(({ namespace }) => namespace),
  });
  try {
    const key = await onlyKey(keys, async (each) => {
      const { resource } = engineOf(each) ?? {};
      return (
        resource !== undefined &&
        (await kube.get(resourceTypeOf(resource), each.namespace, each.name)) !== undefined
      );
    });
    const engine = engineOf(key);
    if (!key || !engine) throw new QuorateError('KEY_UNCLEAR', `"${text}" names no cluster`);
    if (needsPrimary && !engine.switchesOver)
      throw new QuorateError('KUBE_REFUSED', `${engine.resource.kind} has no primary that can be chosen`);
    process.exitCode = await runOperation({ kube, kubeconfigPath, natsUrl, engine, key }, operation, options);
  } finally {
    await kube.close();
  }
}
