import { type Command, Option } from 'commander';
import { namespaceFrom } from './records/arguments.ts';
import { connect, type Target } from './remote/connect.ts';

/** kubectl's flags, added once to every command that they fit. */

/** Without a name they show many clusters. */
const listing = ['status', 'usage', 'ui'];

/** They read nothing from NATS. */
const withoutRecords = [
  'adopt',
  'backup',
  'logs',
  'restore',
  'shell',
  'plan',
  'recover',
  'replace',
  'upgrade',
];

interface Flags extends Target {
  namespace?: string;
  allNamespaces?: true;
  output?: string;
  from?: string;
  export?: string;
  redeliver?: true;
}

const has = (command: Command, flag: string): boolean => command.options.some(({ long }) => long === flag);

/** `isPlugin`: as `kubectl quorate`, lists are of the current namespace unless -A is given. As `quorate` they are of all. */
export function addKubectlFlags(program: Command, isPlugin: boolean): void {
  for (const command of program.commands.filter((each) => has(each, '--dir') && each.name() !== 'up')) {
    command
      .option(
        '--kubeconfig <file>',
        'the kubeconfig (default: KUBECONFIG, the "quorate up" in this folder, or ~/.kube/config)',
      )
      .option('--context <name>', 'the context of the kubeconfig')
      .option(
        '--quorate-namespace <namespace>',
        'namespace of the Quorate installation (default: QUORATE_NAMESPACE, or that of its Helm release)',
      );
    if (listing.includes(command.name()) || has(command, '--all'))
      command.option('-A, --all-namespaces', 'include clusters in all namespaces');
    if (has(command, '--json'))
      command.addOption(new Option('-o, --output <format>', 'the same as --json').choices(['json']));
    command.hook('preAction', () => apply(command, isPlugin));
  }
}

async function apply(command: Command, isPlugin: boolean): Promise<void> {
  const flags = command.opts<Flags>();
  const name = command.name();
  if (flags.output) command.setOptionValue('json', true);
  if (flags.allNamespaces) command.setOptionValue('namespace', undefined).setOptionValue('all', true);
  const isOffline =
    (flags.from !== undefined && !flags.redeliver) || (name === 'ui' && flags.export !== undefined);
  if (isOffline) return;
  await connect(flags, !withoutRecords.includes(name));
  if (isPlugin && listing.includes(name) && !flags.allNamespaces)
    command.setOptionValue('namespace', namespaceFrom(flags.namespace));
}

const takesValue = [
  '-n',
  '--namespace',
  '--context',
  '--kubeconfig',
  '-o',
  '--output',
  '--quorate-namespace',
];

/** kubectl takes flags before the command, too: `-n shop status`. Returns the arguments with the command first. Pure. */
export function commandFirst(args: string[]): string[] {
  const at = args.findIndex(
    (word, index) => !word.startsWith('-') && !takesValue.includes(args[index - 1] ?? ''),
  );
  return at > 0 ? [args[at] ?? '', ...args.toSpliced(at, 1)] : args;
}
