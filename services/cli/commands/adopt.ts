import { type Command, Option } from 'commander';
import { connectKube } from '../../../libs/kube/client.ts';
import { type AdoptOptions, adopt } from '../adopt/begin.ts';
import { parseReference } from '../adopt/place.ts';
import { undo } from '../adopt/undo.ts';
import { namespaceFrom } from '../records/arguments.ts';
import type { ClusterOptions } from '../remote/cluster.ts';
import { findEndpoints } from '../remote/endpoints.ts';
import { openScreen } from '../show/screen.ts';

const help = `
Reads the workload, and its server through "kubectl port-forward". It prints the manifest, what is and is
not carried over, and how long clients pause. Quorate then copies the data, fences the source, compares
both sides, and points the existing Services at the new cluster. Ctrl-C stops only the output: repeat the
command to follow it again. Exit code: 0 done, 1 not done, 3 blocked.

Examples:
  quorate adopt statefulset/shop-db --dry-run
  quorate adopt deployment/cache --set replicas=2 --set source.adopt.cutover=manual
  quorate adopt statefulset/shop-db --undo`;

export function addAdopt(program: Command): void {
  program
    .command('adopt')
    .description('move the database of a StatefulSet or Deployment, and its clients, into a new cluster')
    .argument('<workload>', 'statefulset/<name> or deployment/<name>')
    .option('-n, --namespace <namespace>', 'its namespace (default: from the kubeconfig)')
    .option('--name <name>', 'the name of the cluster (default: <name>-cluster)')
    .option('--engine <engine>', 'the database, if the name of its image does not tell')
    .option(
      '--set <path=value>',
      'set a field of the spec; can be repeated',
      (each, all: string[]) => [...all, each],
      [],
    )
    .option('--restart-source', 'allow one restart of the source, if that makes the move online')
    .addOption(
      new Option('--dump', 'copy during the pause, even if the move could be online').conflicts(
        'restartSource',
      ),
    )
    .option('--dry-run', 'print the manifest, and change nothing')
    .addOption(
      new Option('--undo', 'point the clients at the source again').conflicts([
        'name',
        'engine',
        'restartSource',
        'dump',
        'dryRun',
      ]),
    )
    .option(
      '--confirm <cluster>',
      'confirm --undo after the promotion with the cluster name instead of at the prompt',
    )
    .option('-y, --yes', 'skip the confirmation prompt, unless data may be lost')
    .option('--no-wait', 'return once the manifest is applied')
    .option('--kube <id>', 'ID of the Kubernetes cluster (default: QUORATE_KUBE or local)')
    .option('--dir <dir>', 'directory of the "quorate up" run to use', '.quorate')
    .addHelpText('after', help)
    .action(
      async (text: string, options: AdoptOptions & ClusterOptions & { undo?: true }, command: Command) => {
        const reference = parseReference(text);
        const { kube: id, kubeconfigPath } = await findEndpoints(options.dir, options.kube);
        const namespace = namespaceFrom(options.namespace);
        const kube = connectKube({ id, kubeconfigPath, namespaces: [namespace], isStrict: true });
        const ended = new AbortController();
        const place = { kube, namespace, screen: openScreen(process.stdout), signal: ended.signal };
        try {
          process.exitCode = await (options.undo
            ? undo(place, reference, command)
            : adopt(place, reference, options, command));
        } finally {
          ended.abort();
          await kube.close();
        }
      },
    );
}
