import { type Command, Option } from 'commander';
import { readDocuments } from '../../../libs/inspect/forecast/manifest.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { convert } from '../convert/convert.ts';
import { readLive } from '../convert/live.ts';
import { summaryOf, yamlOf } from '../convert/text.ts';
import { namespaceFrom } from '../records/arguments.ts';
import { findEndpoints } from '../remote/endpoints.ts';
import { printable } from '../show/screen.ts';

interface Options {
  file: string[];
  live?: true;
  namespace?: string;
  name?: string;
  toVersion?: string;
  json?: true;
  dir: string;
}

const help = `
Reads the resources of CloudNativePG, Zalando's and Crunchy's operators and Strimzi, and prints a
manifest for each cluster. Its comments list every field that was left out, and what clients would
notice. With --live, a cluster that can follow the old one gets that spec.source. Nothing is changed.

Examples:
  quorate convert -f cluster.yaml -f pooler.yaml > shop.yaml
  quorate convert --live shop -n production --to-version 18.6 > shop.yaml`;

async function documentsOf({ file, live, dir }: Options, namespace: string): Promise<unknown[]> {
  if (!live) return (await Promise.all(file.map(readDocuments))).flat();
  const { kube: id, kubeconfigPath } = await findEndpoints(dir);
  const kube = connectKube({ id, kubeconfigPath, namespaces: [namespace], isStrict: true });
  return readLive(kube, namespace).finally(() => kube.close());
}

export function addConvert(program: Command): void {
  program
    .command('convert')
    .description("translate another operator's resources into Quorate manifests")
    .argument('[names...]', 'convert only the clusters with these names')
    .option(
      '-f, --file <file>',
      'YAML or JSON; - reads standard input; can be repeated',
      (each, all: string[]) => [...all, each],
      [],
    )
    .addOption(new Option('--live', 'read the running clusters of a namespace').conflicts('file'))
    .option('-n, --namespace <namespace>', 'the namespace (default: from the kubeconfig)')
    .option('--name <name>', 'the name of the new cluster (default: the old one, with a suffix)')
    .option('--to-version <version>', 'the version of the new cluster')
    .option('--json', 'print the manifests, notes and left-out fields as JSON')
    .option('--dir <dir>', 'directory of the "quorate up" run to use', '.quorate')
    .addHelpText('after', help)
    .action(async (only: string[], options: Options, command: Command) => {
      const { file, live: isLive = false, name, toVersion: version } = options;
      if (!isLive && file.length === 0) command.error('error: name a file with -f, or use --live');
      const namespace = namespaceFrom(options.namespace);
      const { conversions, skipped } = convert(await documentsOf(options, namespace), {
        namespace,
        isLive,
        only,
        name,
        version,
      });
      process.stdout.write(
        options.json ? `${JSON.stringify({ conversions, skipped }, null, 2)}\n` : yamlOf(conversions),
      );
      const others = skipped.length > 0 ? [`Not converted, and not printed: ${skipped.join(', ')}.`] : [];
      console.error(printable([...conversions.map(summaryOf), ...others].join('\n')));
    });
}
